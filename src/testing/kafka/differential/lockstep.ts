import { setTimeout as sleep } from 'node:timers/promises';
import { Comparison } from './compare.ts';
import type { SocketBroker } from './socket-broker.ts';
import type { Exchange, Request } from './transcript.ts';

const MAY_UNBLOCK = /^(JoinGroup|SyncGroup|LeaveGroup|ConsumerGroupHeartbeat)$/;
const POLL_MS = 4;
/** A request counts as blocked after this many polls, or after the maximum if the other broker has answered it. */
const MIN_POLLS = 3;
const MAX_POLLS = 200;

export type Brokers = readonly [kafka: SocketBroker, highwater: SocketBroker];

/** Yields requests, and receives Kafka's exchange for each before it yields the next. */
type Script = Iterator<Request, unknown, Exchange>;

/** Sends each request of a script to both brokers, until their states may have diverged. */
export async function playInLockstep(brokers: Brokers, script: Script): Promise<Comparison> {
  const [kafka, highwater] = brokers;
  const comparison = new Comparison(kafka.release);
  for (let next = script.next(); next.done !== true && !comparison.hasDiverged;) {
    const request = next.value;
    await Promise.all(brokers.map((broker) => broker.submit(request)));
    if (MAY_UNBLOCK.test(request.api))
      await awaitResponses(brokers, comparison.transcript.length + 1 - comparison.compared.length);
    const exchange = { request, responses: kafka.takeResponses() };
    comparison.add(exchange, highwater.takeResponses());
    next = script.next(exchange);
  }
  await Promise.all(brokers.map((broker) => broker.endSequence()));
  return comparison;
}

/** Waits until both brokers have answered the same requests, so that a slow response is not taken for a blocked one. */
async function awaitResponses(brokers: Brokers, openCount: number): Promise<void> {
  const [kafka, highwater] = brokers;
  for (let polls = 0; polls < MAX_POLLS; polls++) {
    const agree = kafka.answeredIds.join() === highwater.answeredIds.join();
    if (agree && (polls >= MIN_POLLS || kafka.answeredIds.length === openCount)) return;
    await sleep(POLL_MS);
    await Promise.all(brokers.map((broker) => broker.awaitCoordinator()));
  }
}
