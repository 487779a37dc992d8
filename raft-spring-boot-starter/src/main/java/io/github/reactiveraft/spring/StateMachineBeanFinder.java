package io.github.reactiveraft.spring;

import static io.github.reactiveraft.spring.StartFailureTranslator.require;

import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.recipes.RecipeMessage;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.ResolvableType;

/** The application's {@link StateMachine} bean, or else its {@link Codecs} bean, or else the machine of the recipes. */
final class StateMachineBeanFinder {

    private final ConfigurableListableBeanFactory beans;
    private final @Nullable String name;

    /** Creates no bean. */
    StateMachineBeanFinder(ConfigurableListableBeanFactory beans) {
        String[] names = beans.getBeanNamesForType(StateMachine.class, true, false);
        if (names.length == 0) {
            names = beans.getBeanNamesForType(Codecs.class, true, false);
        }
        require(
                names.length <= 1,
                "A cluster has one state machine, but there are the beans " + List.of(names),
                "Keep one of them");
        this.beans = beans;
        this.name = names.length == 0 ? null : names[0];
    }

    Codecs<?, ?, ?> codecs() {
        return name == null ? new RecipeMachine() : beans.getBean(name, Codecs.class);
    }

    StateMachine<?, ?, ?> machine() {
        if (codecs() instanceof StateMachine<?, ?, ?> machine) {
            return machine;
        }
        throw new RaftStartException(
                "A node needs a StateMachine, but the bean '" + name + "' has only Codecs",
                "Declare a StateMachine bean, or set raft.seeds instead of raft.node",
                null);
    }

    boolean runsRecipes() {
        return typeArguments()[0].resolve() == RecipeMessage.class;
    }

    /** Gives a bean the machine's type arguments. Otherwise Spring would inject it whatever arguments are asked for. */
    void parameterize(String bean, Class<?> type) {
        RootBeanDefinition definition = (RootBeanDefinition) beans.getBeanDefinition(bean);
        definition.setTargetType(ResolvableType.forClassWithGenerics(type, typeArguments()));
        if (name != null) {
            beans.registerDependentBean(name, bean);
        }
    }

    /** From now on, each call of {@link #machine} makes a new one. */
    void makePrototype() {
        if (name != null) {
            beans.getBeanDefinition(name).setScope(BeanDefinition.SCOPE_PROTOTYPE);
        }
    }

    private ResolvableType[] typeArguments() {
        ResolvableType type = ResolvableType.forClass(name == null ? RecipeMachine.class : beans.getType(name));
        if (name != null && beans.containsBeanDefinition(name)) {
            // A factory method may declare arguments that the class leaves open.
            ResolvableType declared = beans.getMergedBeanDefinition(name).getResolvableType();
            type = Codecs.class.isAssignableFrom(declared.toClass()) ? declared : type;
        }
        return type.as(Codecs.class).getGenerics();
    }
}
