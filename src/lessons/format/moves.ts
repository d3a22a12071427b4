import { isDown, isRunning } from './conditions.ts';
import type { Move } from './lesson.ts';
import type { ConsumerSpec } from '../../engine/world/command-fields.ts';

/** Returns a move that kills a running client. As with `stop` and `start`, `when` adds a condition. */
export function kill(machine: string, when: string = 'true'): Move {
  return {
    button: { en: `Kill ${machine}`, ko: `${machine} 강제 종료` },
    when: `${isRunning(machine)} && ${when}`,
    command: { type: 'killProcess', machine },
  };
}

export function stop(machine: string, when: string = 'true'): Move {
  return {
    button: { en: `Stop ${machine}`, ko: `${machine} 정상 종료` },
    when: `${isRunning(machine)} && ${when}`,
    command: { type: 'stopProcess', machine },
  };
}

export function start(machine: string, when: string = 'true'): Move {
  return {
    button: { en: `Start ${machine}`, ko: `${machine} 시작` },
    when: `${isDown(machine)} && ${when}`,
    command: { type: 'start', machine },
  };
}

/** Returns a move that adds a consumer, unless one with that name has been added. */
export function addConsumer(name: string, config: ConsumerSpec): Move {
  return {
    button: { en: `Add ${name}`, ko: `${name} 추가` },
    when: `count("ProcessStarting host=${name}") == 0`,
    command: { type: 'addConsumer', name, config },
  };
}

export function speedUp(client: string, processingMs: number): Move {
  return {
    button: { en: `Speed up ${client}`, ko: `${client} 빠르게 하기` },
    when: `work("${client}") > ${processingMs}`,
    command: { type: 'alterConsumer', client, processingMs },
  };
}

/** Returns a move that sends a message from producer-1 to orders, as the send box does. */
export function send(value: string): Move {
  return { command: { type: 'produce', client: 'producer-1', topic: 'orders', partition: null, key: null, value } };
}
