package io.github.reactiveraft.spring;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.context.annotation.Conditional;

/** Marks a bean that only a member of the cluster has. Unlike other conditions, it holds in builds ahead of time. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Conditional(NodeCondition.class)
@interface ConditionalOnNode {

    /** Whether the node must also have an SSL bundle. */
    boolean withTls() default false;
}
