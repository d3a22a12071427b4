import { mapGet } from '../../kernel/persistent-map.ts';
import { allocateProducerIdsResponse } from '../../protocol/generated/allocate-producer-ids-response.ts';
import { apiVersionsResponse } from '../../protocol/generated/api-versions-response.ts';
import type { ApiName, RequestBodies, ResponseBodies } from '../../protocol/generated/apis.ts';
import {
  initProducerIdRequest,
  type InitProducerIdRequest,
} from '../../protocol/generated/init-producer-id-request.ts';
import type { InitProducerIdResponse } from '../../protocol/generated/init-producer-id-response.ts';
import { errorName, type ErrorName } from '../../protocol/errors.ts';
import { makeResponse } from '../../protocol/frames.ts';
import { buildBatch, isControlBatch } from '../../protocol/record-batch.ts';
import type { RequestFrame, WireMessage } from '../../protocol/wire.ts';
import { utf8Encode } from '../../kernel/bytes.ts';
import { readControlRecord } from '../../protocol/control-batch.ts';
import { valuesOf } from '../cluster.test-support.ts';
import { assignAndLoadPartition } from '../coordinators/coordinators.test-support.ts';
import { batchesBetween } from '../../log/read.ts';
import {
  advance,
  EPOCH_MS,
  makeLeader,
  newTestBroker,
  request,
  step,
  testPartition,
  TOPIC,
  type TestBroker,
  TOPIC_ID,
} from '../broker.test-support.ts';
import type { Transaction } from '../transactions/transaction.ts';
import type { AdapterEffect } from '../../control-plane/zookeeper/broker-adapter/contract.ts';
import type { Features } from '../../protocol/features.ts';
import { latestVersion } from '../../protocol/api-versions.ts';

export const TRANSACTIONS = '__transaction_state';
export const PAY = 'pay';
const ADD_PARTITIONS_OF_CLIENTS = 3;

/**
 * A single broker that leads `orders-0` and coordinates all transactions. Its requests to itself arrive immediately
 * unless `cut` is set.
 */
export class Transactions {
  readonly broker: TestBroker;
  cut = false;
  /** The client id and API of each request that the broker sent to itself, in order. */
  readonly requests: string[] = [];
  private readonly answers = new Map<number, ResponseBodies[ApiName]>();
  private readonly requested = new Map<
    number,
    { readonly owner: string; readonly connection: number; readonly frame: RequestFrame }
  >();
  private readonly owners = new Map<number, string>();
  private firstProducerId = 0;

  constructor(configs: Readonly<Record<string, string>> = {}, broker?: TestBroker, features: Partial<Features> = {}) {
    this.broker =
      broker ??
      newTestBroker(
        1,
        {
          'transaction.state.log.num.partitions': '1',
          'transaction.state.log.min.isr': '1',
          ...configs,
        },
        { features },
      );
    if (broker !== undefined) return;
    makeLeader(this.broker, [1]);
    this.route(this.broker.effects);
    assignAndLoadPartition(this.broker, { topic: TRANSACTIONS, leader: 1, leaderEpoch: 0, replicas: [1] });
    this.route(this.broker.effects);
  }

  /** Sends a request and returns the response, or null if it is still pending. */
  call<Api extends ApiName>(
    api: Api,
    body: RequestBodies[Api],
    version = latestVersion(this.broker.state.features, api),
  ): ResponseBodies[Api] | null {
    const id = request(this.broker, api, body, 'client', version);
    this.route(this.broker.effects);
    return this.responseFor(id);
  }

  responseFor<Api extends ApiName>(id: number): ResponseBodies[Api] | null {
    return (this.answers.get(id) as ResponseBodies[Api] | undefined) ?? null;
  }

  advance(ms: number): void {
    this.route(advance(this.broker, ms));
  }

  /** Sends InitProducerId and retries once if the broker must first fetch a block of ids. */
  init(fields: Partial<InitProducerIdRequest> = {}): InitProducerIdResponse {
    const body = initProducerIdRequest({ transactionalId: PAY, transactionTimeoutMs: 60_000, ...fields });
    const first = this.call('InitProducerId', body);
    const response =
      first !== null && errorName(first.errorCode) === 'COORDINATOR_LOAD_IN_PROGRESS'
        ? this.call('InitProducerId', body)
        : first;
    if (response === null) throw new Error('InitProducerId was not answered');
    return response;
  }

  add(producer: { readonly producerId: number; readonly producerEpoch: number }, partition = 0): ErrorName {
    const response = this.call(
      'AddPartitionsToTxn',
      {
        transactions: [],
        v3AndBelowTransactionalId: PAY,
        v3AndBelowProducerId: producer.producerId,
        v3AndBelowProducerEpoch: producer.producerEpoch,
        v3AndBelowTopics: [{ name: TOPIC, partitions: [partition] }],
      },
      ADD_PARTITIONS_OF_CLIENTS,
    );
    return errorName(response?.resultsByTopicV3AndBelow[0]?.resultsByPartition[0]?.partitionErrorCode ?? -1);
  }

  produce(
    producer: { readonly producerId: number; readonly producerEpoch: number },
    value: string,
    baseSequence = 0,
  ): { readonly error: ErrorName; readonly message: string | null } {
    const records = [{ timestamp: EPOCH_MS, key: null, value: utf8Encode(value), headers: [] }];
    const batch = buildBatch(
      records,
      { ...producer, baseSequence, isTransactional: true },
      (sizeBytes) => new Uint8Array(sizeBytes),
    );
    const topicData = [{ name: TOPIC, topicId: TOPIC_ID, partitionData: [{ index: 0, records: [batch] }] }];
    const response = this.call('Produce', { transactionalId: PAY, acks: -1, timeoutMs: 1000, topicData });
    const part = response?.responses[0]?.partitionResponses[0];
    return { error: errorName(part?.errorCode ?? -1), message: part?.errorMessage ?? null };
  }

  end(producer: { readonly producerId: number; readonly producerEpoch: number }, committed: boolean): ErrorName {
    const { producerId, producerEpoch } = producer;
    return errorName(
      this.call('EndTxn', { transactionalId: PAY, producerId, producerEpoch, committed })?.errorCode ?? -1,
    );
  }

  transaction(): Transaction {
    const found = mapGet(this.broker.state.transactionCoordinator.transactions, PAY);
    if (found === undefined) throw new Error('no transaction');
    return found;
  }

  /** Returns the values in `orders-0`, with markers shown as `COMMIT` or `ABORT`. */
  log(): readonly string[] {
    const { log } = testPartition(this.broker);
    const values = valuesOf(log).map((value) => value.slice(0, value.indexOf('/')));
    return batchesBetween(log, log.logStartOffset, log.logEndOffset).map((batch, i) => {
      const marker = isControlBatch(batch) ? readControlRecord(batch) : null;
      return marker?.ok === true ? marker.type : (values[i] ?? '');
    });
  }

  route(effects: readonly AdapterEffect[]): void {
    for (const effect of effects) {
      if (effect.type === 'respond') this.onRespond(effect.requestId, effect.body);
      else if (effect.type === 'connect') {
        this.owners.set(effect.connection, effect.owner);
        const input = { owner: effect.owner, connection: effect.connection } as const;
        this.route(
          step(
            this.broker,
            this.cut ? { type: 'closed', ...input, reason: 'refused' } : { type: 'connected', ...input },
          ),
        );
      } else if (effect.type === 'send' && effect.message.kind === 'request')
        this.onSend(effect.connection, effect.message);
    }
  }

  private onRespond(requestId: number, body: ResponseBodies[ApiName]): void {
    const own = this.requested.get(requestId);
    if (own === undefined) this.answers.set(requestId, body);
    else this.receive(own, body);
  }

  private receive(
    own: { readonly owner: string; readonly connection: number; readonly frame: RequestFrame },
    body: ResponseBodies[ApiName],
  ): void {
    const { api, version, correlationId } = own.frame;
    const message = makeResponse<ApiName>({ api, version, correlationId }, body) as WireMessage;
    this.route(step(this.broker, { type: 'received', owner: own.owner, connection: own.connection, message }));
  }

  private onSend(connection: number, frame: RequestFrame): void {
    const own = { owner: this.owners.get(connection) ?? '', connection, frame };
    this.requests.push(`${frame.clientId}: ${frame.api}`);
    if (frame.api === 'ApiVersions') return this.receive(own, apiVersionsResponse());
    if (frame.api === 'AllocateProducerIds') {
      this.firstProducerId += 1000;
      return this.receive(
        own,
        allocateProducerIdsResponse({ producerIdStart: this.firstProducerId, producerIdLen: 1000 }),
      );
    }
    if (this.cut)
      return this.route(step(this.broker, { type: 'closed', owner: own.owner, connection, reason: 'reset' }));
    const requestId = this.broker.nextRequestId++;
    this.requested.set(requestId, own);
    this.route(step(this.broker, { type: 'request', requestId, frame, clientHost: 'b1' }));
  }
}
