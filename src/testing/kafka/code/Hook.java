package example;

import java.io.IOException;
import java.util.Iterator;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;

/** Reports an application's progress on the standard output. `instrument.ts` inserts the calls. */
final class Hook {
    /** Waits until the harness lets the line run. */
    static boolean before(int line) {
        System.out.println("line " + line);
        try {
            if (System.in.read() < 0) throw new IOException("The harness has ended");
        } catch (IOException error) {
            error.printStackTrace();
            Runtime.getRuntime().halt(3);
        }
        return true;
    }

    /** Reaches the line of a loop before each round, and before the loop ends, as the interpreter does. */
    static <T> Iterable<T> each(int line, Supplier<Iterable<T>> source) {
        return () -> new Iterator<>() {
            private Iterator<T> items;

            @Override
            public boolean hasNext() {
                before(line);
                if (items == null) items = source.get().iterator();
                return items.hasNext();
            }

            @Override
            public T next() {
                return items.next();
            }
        };
    }

    /** Prints the number of records, the position or -1, and the number of the pool's unfinished tasks. */
    static void polled(ConsumerRecords<?, ?> records, Consumer<?, ?> consumer, ExecutorService pool) {
        // position() would wait for a partition whose lag is unknown.
        long position = consumer.assignment().stream().filter(partition -> consumer.currentLag(partition).isPresent())
                .mapToLong(consumer::position).findAny().orElse(-1);
        long tasks = pool instanceof ThreadPoolExecutor threads ? threads.getActiveCount() + threads.getQueue().size() : 0;
        System.out.println("polled " + records.count() + " " + position + " " + tasks);
    }

    static void threw(Throwable error) {
        var message = String.valueOf(error.getMessage()).replace('\n', ' ');
        System.out.println("threw " + error.getClass().getSimpleName() + " " + message);
    }
}
