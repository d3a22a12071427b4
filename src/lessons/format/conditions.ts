/** Returns an expression that holds if the machine is running and has not restarted since the lesson opened. */
export function keptRunning(host: string): string {
  return `process("${host}") == "running" && count("ProcessStarting host=${host}") == 0`;
}

/** Returns an expression that holds if a producer has acks=all, in either spelling. */
export function usesAcksAll(producer: string): string {
  return `has(["all", -1], setting("${producer}", "acks"))`;
}

export function isRunning(host: string): string {
  return `process("${host}") == "running"`;
}

/** Returns an expression that holds if a process has ended, in whichever way. */
export function isDown(host: string): string {
  return `has(["stopped", "killed", "off"], process("${host}"))`;
}
