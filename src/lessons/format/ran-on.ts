/** The machine runs, and was not started anew since the lesson opened. */
export function ranOn(host: string): string {
  return `process("${host}") == "running" && count("ProcessStarting host=${host}") == 0`;
}
