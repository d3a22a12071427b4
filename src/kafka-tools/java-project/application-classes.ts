import {
  completeSpec,
  hasConsumer,
  hasProducer,
  INSTANCE_PLACEHOLDER,
  type ApplicationSpec,
} from '../../engine/client/application/application-spec.ts';
import { javaListing, javaNames, javaString } from '../../engine/client/application/java-listing.ts';
import { hasUniqueIndex, statementOf } from '../../engine/client/application/statements.ts';
import type { DatabaseSpec } from '../../engine/client/database/database-state.ts';

const INDENT = '    ';

/** Returns the source of the main class, whose method `run` has the lines of the listing and no others. */
export function applicationClass(spec: ApplicationSpec): string {
  const names = javaNames(spec);
  const clients = [
    ...(hasConsumer(spec) ? ['consumer' as const] : []),
    ...(hasProducer(spec) ? ['producer' as const] : []),
  ];
  const parameters = clients.map((client) => `Properties ${names[`${client}Props`]}`);
  const values = clients.map((client) => `options.complete(${client}Configs(options.instance()))`);
  const body = javaListing(spec).map(({ depth, text }) => `${INDENT.repeat(depth + 2)}${text}\n`);
  return `import static example.Helpers.*;

import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.*;

public class Application {
    /** Runs the lines of Highwater's Code panel. */
    static void run(${parameters.join(', ')}) throws Exception {
${body.join('')}    }
${clients.map((client) => configsMethod(spec, client)).join('')}
    /** Exits when run() ends. Without System.exit(), the threads of a pool would keep the JVM alive. */
    public static void main(String[] args) {
        try {
            var options = Options.parse(List.of(args));
            run(${values.join(`,\n${INDENT.repeat(4)}`)});
        } catch (Throwable error) {
            error.printStackTrace();
            System.exit(1);
        }
        System.exit(0);
    }
}
`;
}

function configsMethod(spec: ApplicationSpec, client: 'consumer' | 'producer'): string {
  const complete = completeSpec(spec);
  const role = client === 'consumer' ? 'Deserializer' : 'Serializer';
  // A later entry replaces an earlier one, so no config can change the group or the types of the records.
  const entries = [
    ['client.id', 'instance'],
    ...Object.entries(complete[`${client}Configs`]).map(([name, value]) => [name, withInstance(value)] as const),
    ...(client === 'consumer' ? [['group.id', javaString(complete.group)] as const] : []),
    [`key.${role.toLowerCase()}`, `String${role}.class`],
    [`value.${role.toLowerCase()}`, `Order.${role}.class`],
  ] as const;
  return `
    static Properties ${client}Configs(String instance) {
        var configs = new Properties();
${entries.map(([name, value]) => `        configs.put(${javaString(name)}, ${value});\n`).join('')}        return configs;
    }
`;
}

/** Returns a Java expression for the value of a config, with the variable `instance` in place of each placeholder. */
function withInstance(value: string): string {
  const terms = value
    .split(INSTANCE_PLACEHOLDER)
    .flatMap((text, i) => [...(i > 0 ? ['instance'] : []), ...(text === '' ? [] : [javaString(text)])]);
  return terms.length === 0 ? '""' : terms.join(' + ');
}

interface SampleData {
  readonly name: string;
  readonly database: DatabaseSpec;
  readonly orders: readonly string[];
}

/** Returns the source of the class that holds everything else that depends on the application. */
export function settingsClass(spec: ApplicationSpec, { name, database, orders }: SampleData): string {
  const complete = completeSpec(spec);
  const written = spec.program.flatMap((statement) => {
    const { effect } = statementOf(statement);
    return effect.call === 'send' ? [complete[effect.to]] : [];
  });
  const topics = new Set([complete.topic, complete.outputTopic, ...written]);
  return `import java.util.List;

/** Holds the names and the sample data of this application. */
final class Settings {
    static final String DEFAULT_INSTANCE = ${javaString(name)};
    static final long FRAUD_CHECK_MS = ${complete.workMs};

    /** Whether bills has a unique index on order_id. insertBillIfAbsent() and checkAndBill() rely on it. */
    static final boolean BILLS_ARE_UNIQUE = ${hasUniqueIndex(spec.program, 'bills')};

    static final List<String> TOPICS = ${javaList([...topics])};
    static final String INPUT_TOPIC = ${javaString(complete.topic)};

    /** The first records of the input topic. */
    static final List<String> INPUT_ORDERS = ${javaList(hasConsumer(spec) ? orders : [])};

    /** The first rows of the table orders. */
    static final List<String> STORED_ORDERS = ${javaList(database.orders ?? [])};

    /** The requests of customers that shop.newOrders() returns. */
    static final List<String> NEW_ORDERS = ${javaList(database.newOrders ?? [])};
}
`;
}

function javaList(texts: readonly string[]): string {
  return `List.of(${texts.map((text) => `\n${INDENT.repeat(3)}${javaString(text)}`).join(',')})`;
}
