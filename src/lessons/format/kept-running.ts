/** Returns an expression that holds if the machine is running and has not restarted since the lesson opened. */
export function keptRunning(host: string): string {
  return `process("${host}") == "running" && count("ProcessStarting host=${host}") == 0`;
}
