import type { Command } from '../../engine/world/command.ts';
import { addBroker, addGroup, addProducer } from '../../ui/menus/additions.ts';
import { addPartition } from '../../ui/menus/topic-commands.ts';
import { sendCommands } from '../../ui/menus/use-send.ts';
import type { Action } from './actions.ts';
import type { LearnerPage } from './learner-page.test-support.tsx';
import { pick, type Prng } from '../../simulation/prng.ts';

/** The weights that are added to `ACTION_WEIGHTS` in a run with hardware. */
export const LOAD_ACTION_WEIGHTS: readonly (readonly [RegExp, number])[] = [
  [/^load (slider|rate) /, 60],
  [/^load (batch\.size|compression\.type) /, 80],
  [/^load quota /, 40],
  [/^load add /, 50],
];

const RATES = [10, 30, 60, 60, 120, 240, 400];
const CONFIGS = {
  'batch.size': ['0', '4096', '16384', '16384'],
  'compression.type': ['none', 'gzip', 'snappy', 'lz4', 'zstd'],
};
const QUOTAS = [null, 500, 2000, 10_000, 50_000];

/** Returns the controls of a run with hardware: the slider, the producers' settings, quotas and additions. */
export function loadActions({ playground, container }: LearnerPage): readonly Action[] {
  const state = playground.store.getState();
  const { load, producers, consumers } = state.view;
  if (load === null) return [];
  const issuing = (id: string, commandOf: (prng: Prng) => Command): Action => ({
    id: `load ${id}`,
    perform: (prng) => sendCommands(playground, [commandOf(prng)]),
  });
  const quota = (clientId: string, field: 'producerByteRate' | 'consumerByteRate'): Action =>
    issuing(`quota ${clientId}`, (prng) => ({ type: 'alterClientQuotas', clientId, [field]: pick(prng, QUOTAS) }));
  return [
    ...[...container.querySelectorAll<HTMLInputElement>('.load-slider input')].map((slider, i): Action => ({
      id: `load slider ${i + 1}`,
      perform: (prng) =>
        dragSlider(
          slider,
          [0, 1, 2].map(() => prng.below(Number(slider.max) + 1)),
        ),
    })),
    ...producers
      .filter(({ process }) => process === 'running')
      .flatMap(({ host: client, topic }) => [
        // Only Cluster has the slider.
        issuing(`rate ${client}`, (prng) => ({
          type: 'alterProducer',
          client,
          workload: { recordsPerSecond: pick(prng, RATES) },
        })),
        ...Object.entries(CONFIGS).map(([name, values]) =>
          issuing(`${name} ${client}`, (prng) => ({
            type: 'alterProducer',
            client,
            configs: { [name]: pick(prng, values) },
          })),
        ),
        quota(client, 'producerByteRate'),
        issuing(`add partition for ${client}`, () => addPartition(state, topic)),
      ]),
    ...consumers.map(({ host }) => quota(host, 'consumerByteRate')),
    { id: 'load add group', perform: () => addGroup(playground) },
    { id: 'load add producer', perform: () => addProducer(playground) },
    { id: 'load add broker', perform: () => addBroker(playground) },
  ];
}

/** Drags a slider over some of its steps, and releases it at the last. */
export function dragSlider(slider: HTMLInputElement, steps: readonly number[]): void {
  const fire = (type: string): boolean => slider.dispatchEvent(new window.Event(type, { bubbles: true }));
  fire('pointerdown');
  for (const step of steps) {
    // React ignores a value that is set through the element itself.
    Reflect.set(Object.getPrototypeOf(slider) as object, 'value', String(step), slider);
    fire('input');
  }
  fire('pointerup');
}
