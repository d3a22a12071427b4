package example;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Prints the texts of a compiled project as JSON, one list on each line. */
public class PrintTexts {
    public static void main(String[] args) {
        print(List.of(Settings.DEFAULT_INSTANCE, Settings.INPUT_TOPIC));
        for (var texts : List.of(Settings.TOPICS, Settings.INPUT_ORDERS, Settings.STORED_ORDERS, Settings.NEW_ORDERS))
            print(texts);
        var consumerConfigs = Application.consumerConfigs("INSTANCE");
        print(List.of(consumerConfigs.getProperty("group.id")));
        for (var configs : List.of(consumerConfigs, Application.producerConfigs("INSTANCE"))) {
            print(new TreeMap<>(configs).entrySet().stream().map(Object::toString)
                    .filter(entry -> entry.startsWith("custom.")).toList());
        }
        print(Settings.INPUT_ORDERS.stream().map(text -> new Order(text).id()).toList());
        print(Settings.INPUT_ORDERS.stream().filter(PrintTexts::isValid).toList());
    }

    private static boolean isValid(String text) {
        try {
            new Order(text).validate();
            return true;
        } catch (InvalidOrderException error) {
            return false;
        }
    }

    private static void print(List<String> texts) {
        System.out.println(texts.stream()
                .map(text -> text.chars().mapToObj(unit -> String.format("\\u%04x", unit))
                        .collect(Collectors.joining("", "\"", "\"")))
                .collect(Collectors.joining(",", "[", "]")));
    }
}
