/** The sources of `db` and `shop`. They match `engine/client/database/`. */
export const DATABASE_CLASSES = {
  Database: `import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.h2.api.ErrorCode;

/** An H2 database in a file. Each thread has a connection of its own, which opens on its first statement. */
final class Database {
    static final Path FILE = Path.of("data", "shop");
    static final List<String> TABLES = List.of("requests", "orders", "outbox", "bills");

    /**
     * With AUTO_SERVER, the first process that opens the file serves it to the others. With WRITE_DELAY=0, a commit
     * survives a crash. An insert waits for as long as another transaction holds its key.
     */
    private static final String URL_OPTIONS = ";AUTO_SERVER=TRUE;WRITE_DELAY=0;LOCK_TIMEOUT=86400000";

    static {
        // H2 would otherwise accept connections from other machines.
        System.setProperty("h2.bindAddress", "127.0.0.1");
    }

    private final Path file;
    private final ThreadLocal<Connection> connections = new ThreadLocal<>();

    Database(Path file) {
        this.file = file;
    }

    void insertBill(Order order) {
        insert("bills", order);
    }

    void insertBillIfAbsent(Order order) {
        insertIfAbsent("bills", order);
    }

    boolean hasBill(Order order) {
        return !execute("SELECT body FROM bills WHERE order_id = ?", order.id()).isEmpty();
    }

    void insertOrder(Order order) {
        insert("orders", order);
    }

    List<Order> readOrders() {
        return read("orders");
    }

    void insertIntoOutbox(Order order) {
        insert("outbox", order);
    }

    List<Order> readOutbox() {
        return read("outbox");
    }

    void deleteFromOutbox(Order order) {
        execute("DELETE FROM outbox WHERE order_id = ?", order.id());
    }

    /** Starts a transaction, unless one is open. Outside a transaction, each statement commits by itself. */
    void begin() {
        execute("SET AUTOCOMMIT OFF");
    }

    void commit() {
        execute("COMMIT");
        execute("SET AUTOCOMMIT ON");
    }

    void rollback() {
        execute("ROLLBACK");
        execute("SET AUTOCOMMIT ON");
    }

    List<Order> read(String table) {
        return execute("SELECT body FROM " + table + " ORDER BY id");
    }

    void insert(String table, Order order) {
        execute("INSERT INTO " + table + " (order_id, body) VALUES (?, ?)", order.id(), order.text());
    }

    /** Lets the table's unique index reject a second row, which also works while another instance inserts it. */
    void insertIfAbsent(String table, Order order) {
        try {
            insert(table, order);
        } catch (DatabaseException error) {
            if (error.code != ErrorCode.DUPLICATE_KEY_1) throw error;
        }
    }

    /** Runs a statement, and returns the orders that it selects. */
    List<Order> execute(String sql, String... values) {
        try (var statement = connection().prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) statement.setString(i + 1, values[i]);
            var orders = new ArrayList<Order>();
            if (statement.execute()) {
                var rows = statement.getResultSet();
                while (rows.next()) orders.add(new Order(rows.getString(1)));
            }
            return orders;
        } catch (SQLException error) {
            if (error.getErrorCode() == ErrorCode.DEADLOCK_1) rollback();
            throw new DatabaseException(error);
        }
    }

    private Connection connection() throws SQLException {
        if (connections.get() == null) {
            connections.set(DriverManager.getConnection("jdbc:h2:file:" + file.toAbsolutePath() + URL_OPTIONS));
        }
        return connections.get();
    }

    void createTables(boolean billsAreUnique) {
        for (var table : TABLES) {
            execute("CREATE TABLE IF NOT EXISTS " + table
                    + " (id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, order_id VARCHAR, body VARCHAR)");
        }
        execute("CREATE UNIQUE INDEX IF NOT EXISTS one_order ON orders (order_id)");
        execute(billsAreUnique
                ? "CREATE UNIQUE INDEX IF NOT EXISTS one_bill ON bills (order_id)"
                : "DROP INDEX IF EXISTS one_bill");
    }
}
`,

  DatabaseException: `import java.sql.SQLException;

class DatabaseException extends RuntimeException {
    final int code;

    DatabaseException(SQLException cause) {
        super(cause.getMessage(), cause);
        code = cause.getErrorCode();
    }
}
`,

  Shop: `import java.util.List;
import java.util.stream.Stream;

/** Stands for the customers. Their requests wait in a table, so that all instances share them. */
final class Shop {
    private final Database requests;

    /** Takes a Database of its own, because a rollback of the application must not bring a request back. */
    Shop(Database requests) {
        this.requests = requests;
    }

    /** Returns the requests one at a time. One that was returned exists only in the application's memory. */
    Iterable<Order> newOrders() {
        return () -> Stream.generate(this::takeRequest).takeWhile(taken -> !taken.isEmpty())
                .map(taken -> taken.get(0)).iterator();
    }

    private List<Order> takeRequest() {
        return requests.execute("SELECT body FROM OLD TABLE (DELETE FROM requests FETCH FIRST ROW ONLY)");
    }
}
`,
} as const;
