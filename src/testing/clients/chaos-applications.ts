/** The applications that chaos must judge correctly, each with the report that it must get. */
export const CHAOS_REPORTS: Readonly<Record<string, RegExp>> = {
  correct: /Chaos verdict: PASSED[^]*the command was killed/,
  'acks-1': /Chaos verdict: FAILED.*acknowledged and then lost[^]*after b\d was[^]*Fix: Set acks=all[^]*uses acks=1/,
  'acks-0': /Chaos verdict: FAILED.*never stored[^]*, after [^]*Fix: Set acks=all[^]*uses acks=0/,
  'no-retries': /Chaos verdict: FAILED.*never stored[^]*, after [^]*Fix: Keep retries on/,
  'no-idempotence': /Chaos verdict: FAILED.*duplicated[^]*after a Produce response[^]*Fix: .*enable.idempotence=true/,
  'commits-first':
    /never processed[^]*Chaos verdict: FAILED. The command exited[^]*commit offsets only after processing/,
};

/** Returns the arguments of `highwater` that run one of the applications. `folder` holds its state across restarts. */
export function chaosArguments(
  name: string,
  { program, folder }: { readonly program: string; readonly folder: string },
): string[] {
  const restarts = name === 'correct' || name === 'commits-first' ? ' --chaos-restarts 1' : '';
  const options = `--port 0 --page-port 0 --no-open --topic orders:3 --config min.insync.replicas=2 --chaos 1 --check${restarts}`;
  return ['serve', ...options.split(' '), '--run', `${program} ${name} "${folder}"`];
}
