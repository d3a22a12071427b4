import { expect, test } from 'vitest';
import type { Command } from '../../engine/world/command.ts';
import { NO_TEXT } from '../../lessons/format/lesson-json.ts';
import type { ScriptStep } from '../../lessons/format/lesson.ts';
import { ScriptPlayer } from '../../lessons/script/play-script.ts';
import { surveyScript } from '../../lessons/script/survey-script.ts';
import { readersOf } from '../../projection/lanes/readers.ts';
import { brokerById, replicaOn } from '../../projection/lookup.ts';
import type { EvaluatedRun } from '../../runtime/expressions/evaluated-run.ts';
import { defaultCluster } from '../../scenario/built-in/default-cluster.ts';
import { sessionStatusOf } from '../stage/simple/session-status.ts';
import { shownIsrOf } from '../stage/simple/shown-leadership.ts';

/** Returns, by a phrase of an event's label, whether the stage shows that event. `id` is the broker in the label. */
function shownEvents(run: EvaluatedRun, id: number): Readonly<Record<string, boolean>> {
  const view = run.view();
  const partition = view.partitions.find(({ key }) => key === 'orders-0');
  const [group] = readersOf(view, 'orders');
  if (partition === undefined || group === undefined) throw new Error('expected the default cluster');
  const broker = brokerById(view, id);
  const session = broker === undefined ? null : sessionStatusOf(view, broker);
  const holds = (source: string): boolean => run.read([source])[source] === true;
  const hasMarker = holds('lastStableOffset("orders-0") == highWatermark("orders-0")');
  return {
    'joins the ISR': shownIsrOf(view, partition).includes(id),
    'leaves the ISR': !shownIsrOf(view, partition).includes(id),
    'is elected': replicaOn(brokerById(view, partition.leader), 'orders-0')?.role === 'leader',
    'without a leader': holds('leader("orders-0") == -1'),
    'is fenced': session === 'expired',
    registers: session === 'healthy',
    'new controller': holds('process(controllerHost()) == "running"'),
    'to rebalance': group.state === 'rebalancing',
    'new assignment':
      group.state === 'stable' && group.members.every(({ status }) => ['reading', 'idle'].includes(status)),
    'commits offsets': holds('committed("billing", "orders-0") > opening(committed("billing", "orders-0"))'),
    'is committed': hasMarker,
    'is aborted': hasMarker,
  };
}

const kill = (machine: string): Command => ({ type: 'killProcess', machine });
const join = (configs = {}): Command => ({
  type: 'addConsumer',
  name: 'late',
  config: { topic: 'orders', group: 'billing', configs },
});
const TRANSACTIONS: Command = {
  type: 'addProducer',
  name: 'writer',
  config: {
    topic: 'orders',
    configs: { 'transactional.id': 't' },
    recordsPerSecond: 0.1,
    keyCount: 1,
    valueBytes: 9,
    transaction: { recordCount: 1, abortEvery: 2 },
  },
};

test.each<['kraft' | 'zookeeper', string[], Command[]]>([
  ['kraft', ['is elected', 'is fenced'], [kill('b1')]],
  ['kraft', ['leaves the ISR'], [kill('b3')]],
  ['kraft', ['joins the ISR', 'registers'], [kill('b3'), { type: 'start', machine: 'b3' }]],
  ['kraft', ['without a leader'], [kill('b3'), kill('b2'), kill('b1')]],
  ['kraft', ['to rebalance', 'new assignment', 'commits offsets'], [join()]],
  ['kraft', ['new assignment'], [join({ 'group.protocol': 'consumer' })]],
  ['kraft', ['is committed', 'is aborted'], [TRANSACTIONS]],
  ['kraft', ['new controller'], []],
  ['zookeeper', ['new controller', 'leaves the ISR'], []],
  ['zookeeper', ['joins the ISR', 'registers'], [kill('b3'), { type: 'start', machine: 'b3' }]],
])('with %s, a caption pauses where the stage shows %j', (mode, phrases, commands) => {
  const player = new ScriptPlayer(
    { ...defaultCluster, cluster: { ...defaultCluster.cluster, mode }, openMs: 45_000 },
    1,
  );
  const controller = String(player.atEnd().read(['controllerHost()'])['controllerHost()']);
  const script = (commands.length === 0 ? [kill(controller)] : commands).map((command, i): ScriptStep => ({
    kind: 'action',
    at: { afterMs: i === 0 ? 0 : 15_000 },
    commands: [command],
  }));
  const { events } = surveyScript(player, script);
  for (const phrase of phrases) {
    const event = events.findLast(({ at }) => at.label?.en.includes(phrase));
    if (event === undefined) throw new Error(`the menu lacks "${phrase}"`);
    const outcome = player.play([...script, { kind: 'caption', at: event.at, text: NO_TEXT }]).at(-1);
    const id = Number(/broker (\d)/.exec(event.at.label?.en ?? '')?.[1]);
    expect.soft([outcome?.ok, shownEvents(player.atEnd(), id)[phrase]], phrase).toEqual([true, true]);
  }
});
