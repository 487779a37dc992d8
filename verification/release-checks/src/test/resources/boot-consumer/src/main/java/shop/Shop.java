package shop;

import io.github.reactiveraft.api.RaftNode;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationContext;

@SpringBootApplication
public class Shop {

    public static void main(String[] arguments) {
        ApplicationContext context = SpringApplication.run(Shop.class, arguments);
        System.out.println("order " + context.getBean(Orders.class).next()
                + " nodes=" + context.getBeanNamesForType(RaftNode.class).length
                + " liveness=" + context.containsBean("raftLivenessHealthIndicator")
                + " meters=" + context.containsBean("raftMetrics"));
    }
}
