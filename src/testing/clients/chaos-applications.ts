/** An application that chaos must judge correctly. */
export interface ChaosApplication {
  readonly name: string;
  /** What the application and chaos must write to standard error. */
  readonly report: RegExp;
  readonly restarts?: number;
  /** The number of partitions of the topic `orders`. The default is 3. */
  readonly partitions?: number;
}

/** The applications that exist both for KafkaJS and for confluent-kafka. */
export const CHAOS_APPLICATIONS: readonly ChaosApplication[] = [
  { name: 'correct', restarts: 1, report: /Chaos verdict: PASSED[^]*the command was killed/ },
  {
    name: 'acks-1',
    report: /Chaos verdict: FAILED.*acknowledged and then lost[^]*after b\d was[^]*Fix: Set acks=all[^]*uses acks=1/,
  },
  { name: 'acks-0', report: /Chaos verdict: FAILED.*never stored[^]*, after [^]*Fix: Set acks=all[^]*uses acks=0/ },
  { name: 'no-retries', report: /Chaos verdict: FAILED.*never stored[^]*, after [^]*Fix: Keep retries on/ },
  {
    name: 'no-idempotence',
    report: /Chaos verdict: FAILED.*duplicated[^]*after a Produce response[^]*Fix: .*enable.idempotence=true/,
  },
  {
    name: 'commits-first',
    restarts: 1,
    report: /never processed[^]*Chaos verdict: FAILED. The command exited[^]*commit offsets only after processing/,
  },
];

/** Returns the arguments of `highwater` that run an application. `folder` holds its state across restarts. */
export function chaosArguments(
  { name, restarts, partitions = 3 }: ChaosApplication,
  { program, folder, seed }: { readonly program: string; readonly folder: string; readonly seed: number },
): string[] {
  const cluster = `--port 0 --page-port 0 --no-open --topic orders:${partitions} --topic invoices:3 --config min.insync.replicas=2`;
  const chaos = `--chaos ${seed} --check${restarts === undefined ? '' : ` --chaos-restarts ${restarts}`}`;
  return ['serve', ...`${cluster} ${chaos}`.split(' '), '--run', `${program} ${name} "${folder}"`];
}
