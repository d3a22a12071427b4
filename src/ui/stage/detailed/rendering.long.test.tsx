// @vitest-environment dom
import type { ReactNode } from 'react';
import { expect, test } from 'vitest';
import type { GroupView } from '../../../projection/groups-view.ts';
import type { BrokerView, View } from '../../../projection/view.ts';
import { loadStrings } from '../../i18n/dictionary.ts';
import { measure } from '../../interactions/measure.ts';
import { layoutCard } from '../../layout/broker-card.ts';
import type { Point } from '../../layout/geometry.ts';
import { routeOf } from '../../layout/routes.ts';
import type { StageLayout } from '../../layout/stage-types.ts';
import { trackPath, trackThrough } from '../../layout/track.ts';
import { PartitionPanel } from '../../panels/PartitionPanel.tsx';
import { BrokerCard } from './BrokerCard.tsx';
import { LinkLabels, NetworkLinks } from './NetworkLinks.tsx';
import { Clients } from './Clients.tsx';
import { DenseCard } from './DenseCard.tsx';
import { EnsembleStrip } from './EnsembleStrip.tsx';
import { LegendList } from './Legend.tsx';
import { mountPart } from './stage.test-support.tsx';

const DESKTOP = { width: 1120, height: 712 };
const PHONE = { width: 390, height: 460 };

/** Renders part of a stage with three brokers, the first of which is dead. */
function draw(
  size: typeof DESKTOP,
  part: (layout: StageLayout) => ReactNode,
  change: (view: View) => Partial<View> = () => ({}),
  language: 'en' | 'ko' = 'en',
) {
  const { layout, holder, unmount } = mountPart('failover', part, {
    input: { ...size, admins: ['admin'] },
    change,
    language,
  });
  const drawn = holder.cloneNode(true) as HTMLElement;
  unmount();
  return { layout, all: (selector: string) => [...drawn.querySelectorAll(selector)] };
}

const cables = (layout: StageLayout): ReactNode => <NetworkLinks layout={layout} />;

test.each([DESKTOP, PHONE])(
  'draws a line for every message route, including those to a dead broker, at $width by $height',
  (size) => {
    const { layout, all } = draw(size, cables, () => ({ links: [] }));
    const lines = all('path[stroke]').map((path) => path.getAttribute('d') ?? '');
    const corners = lines.flatMap((line) =>
      [...line.matchAll(/([\d.]+),([\d.]+)/g)].map(([, x, y]) => ({ x: Number(x), y: Number(y) })),
    );
    const isDrawn = ({ x, y }: Point): boolean =>
      corners.some((corner) => Math.hypot(corner.x - x, corner.y - y) < 0.1);
    for (const { host: from } of layout.cards)
      for (const { host: to } of [...layout.cards, ...layout.left.boxes, ...layout.right.boxes, ...layout.admins])
        for (const kind of from === to ? [] : (['fetch', 'control'] as const))
          expect(routeOf(layout, from, to, kind)?.track.points.every(isDrawn), `${kind} from ${from} to ${to}`).toBe(
            true,
          );
  },
);

test("draws a client's cut link beside its healthy links, with a cross", () => {
  const { layout, all } = draw(DESKTOP, cables, () => ({
    links: [{ a: 'b3', b: 'producer-1', cut: 'both', slow: false }],
  }));
  const [line, cross] = all('g[transform="translate(-4 -4)"] > *');
  expect(line?.getAttribute('stroke')).toBe('var(--out)');
  expect(cross).toBeDefined();
  expect(line?.getAttribute('d')).toBe(
    trackPath(routeOf(layout, 'producer-1', 'b3', 'produce')?.track ?? trackThrough([])),
  );
});

test.each([
  [1, 'compact'],
  [6, 'dense'],
])("shows every broker's button on the narrowest desktop stage: %i partitions, %s", (count, density) => {
  const { layout, all } = draw(
    { width: 860, height: 489 },
    ({ cards, card }) =>
      cards.map((placed) => (
        <BrokerCard
          key={placed.host}
          placed={placed}
          card={card}
          scale={1}
          focus="orders-0"
          form="wide"
          isInDenseLayout={false}
        />
      )),
    ({ partitions }) => ({ partitions: partitions.slice(0, count) }),
  );
  expect(layout.card.density).toBe(density);
  expect(all('[data-button]').map((button) => button.getAttribute('aria-label'))).toEqual([
    'Restart Broker 1',
    'Menu of Broker 2',
    'Menu of Broker 3',
  ]);
});

test("labels a topic's only tank with the topic name on a short card", () => {
  const partitions = ['orders', 'payments'].map((topic) => ({ key: `${topic}-0`, topic, partition: 0 }));
  const card = layoutCard({
    width: 300,
    height: 300,
    partitions,
    loads: [{ topic: 'orders', count: 2 }],
    focus: 'orders-0',
  });
  const { all } = draw(
    DESKTOP,
    ({ cards: [, placed] }) =>
      placed && <BrokerCard placed={placed} card={card} scale={1} focus={null} form="wide" isInDenseLayout={false} />,
  );
  expect(all('[data-partition="payments-0"]')[0]?.textContent).toContain('payments');
});

test.each([206, 300])('keeps four topic names apart on a card of width %i', (width) => {
  const partitions = ['by-gzip', 'by-zstd', 'by-lz4', 'by-snappy'].map((topic) => ({
    key: `${topic}-0`,
    topic,
    partition: 0,
  }));
  const card = layoutCard({ width, height: 400, partitions, loads: [], focus: 'by-gzip-0' });
  const { all } = draw(
    DESKTOP,
    ({ cards: [placed] }) =>
      placed && <BrokerCard placed={placed} card={card} scale={1} focus={null} form="wide" isInDenseLayout={false} />,
  );
  const names = all('text[y="71"]').map((text) => ({
    x: Number(text.getAttribute('x')),
    half: measure(text.firstChild?.textContent ?? '', { size: 11 }) / 2,
  }));
  expect(names).toHaveLength(4);
  names.reduce((edge, { x, half }) => {
    expect(x - half - edge).toBeGreaterThan(4.4);
    return x + half;
  }, -Infinity);
});

test("shows a consumer's assignment and a producer's compression ratio in small boxes", () => {
  const compression = { codec: 'gzip', recordBytes: 1000, compressedBytes: 234, cpuUs: 1 };
  const { all } = draw(
    PHONE,
    (layout) => <Clients layout={layout} />,
    ({ producers, consumers }) => ({
      producers: producers.slice(0, 1).map((row) => ({ ...row, name: 'gzip', compression })),
      consumers: consumers.slice(0, 1),
    }),
  );
  const [producer, consumer] = all('[data-host]');
  expect(producer?.firstElementChild?.getAttribute('aria-label')).toBe('producer gzip: gzip, size 23%');
  expect(producer?.textContent).toContain('size 23%');
  expect(consumer?.firstElementChild?.getAttribute('aria-label')).toBe('consumer consumer-1: assigned orders-0,1');
  expect(consumer?.textContent).toContain('orders-0,1');
});

const cardsAndStrip = (layout: StageLayout): ReactNode => (
  <>
    <EnsembleStrip layout={layout} />
    {layout.cards.map((placed) => (
      <BrokerCard
        key={placed.host}
        placed={placed}
        card={layout.card}
        scale={1}
        focus="orders-0"
        form={layout.form}
        isInDenseLayout={false}
      />
    ))}
  </>
);

test.each([DESKTOP, PHONE])(
  'shows an undetected dead leader with a grey crown and does not mark its followers as stale, at $width',
  (size) => {
    const { all } = draw(size, cardsAndStrip, ({ metadata, partitions }) => ({
      metadata: { ...metadata, liveBrokers: [1, 2, 3] },
      partitions: partitions.map((row) => (row.key === 'orders-0' ? { ...row, leader: 1, leaderEpoch: 3 } : row)),
    }));
    expect(all('svg')[0]?.textContent).toContain('broker 1 is not responding');
    expect(all('[data-host=b1] [data-partition="orders-0"]')[0]?.innerHTML).not.toMatch(/stale|--leader/);
    const [three] = all('[data-host=b3]');
    expect(three?.innerHTML).not.toContain('--stale');
    expect(three?.textContent).toMatch(
      size === PHONE ? /leader: broker 1no response$/ : /leader: broker 1.*leader is not responding/,
    );
  },
);

test('spells out the epoch on a phone instead of "e4"', () => {
  const text = draw(PHONE, cardsAndStrip).all('[data-host=b2]')[0]?.textContent;
  expect(text).toMatch(/epoch 4.*Leader$/);
});

test('distinguishes a stale controller from the active one on a phone', () => {
  const { all } = draw(PHONE, cardsAndStrip, ({ brokers }) => ({
    brokers: brokers.map((row) => ({ ...row, isController: row.brokerId > 1 })),
  }));
  const marks = ['b2', 'b3'].map(
    (host) => all(`[data-host=${host}] .pressable`)[0]?.innerHTML.match(/--control|--stale/)?.[0],
  );
  expect(marks).toEqual(['--control', '--stale']);
});

test('shows that a broker lags on a dense phone card', () => {
  const { all } = draw(
    DESKTOP,
    ({ cards: [, , placed], card }) =>
      placed && <DenseCard placed={placed} card={{ ...card, width: 84 }} focus={null} hasButton={false} />,
    ({ partitions }) => ({ partitions: partitions.map((row) => ({ ...row, leader: 2, isr: [2] })) }),
  );
  expect(all('svg')[0]?.textContent).toContain('lags');
});

test('shows only the out-of-sync count on the narrowest card, if there is one', () => {
  const { all } = draw(
    DESKTOP,
    ({ cards: [, , placed], card }) =>
      placed && <DenseCard placed={placed} card={{ ...card, width: 50 }} focus={null} hasButton={false} />,
    ({ partitions }) => ({ partitions: partitions.map((row) => ({ ...row, leader: 2, isr: [2] })) }),
  );
  expect(all('text[y="38"]').map((text) => text.getAttribute('style'))).toEqual([expect.stringContaining('--out')]);
});

test('shows "no replica" for a broker without one, and no count for an ensemble without quorum, on a phone', () => {
  const { all } = draw(PHONE, cardsAndStrip, ({ brokers, quorum }) => ({
    brokers: brokers.map((row) => (row.brokerId === 3 ? { ...row, replicas: [] } : row)),
    quorum: { ...quorum, inQuorumCount: 0 },
  }));
  expect(all('[data-host=b3]')[0]?.textContent).toMatch(/role:no replica$/);
  expect(all('svg')[0]?.textContent).toMatch(/^ZooKeeperno quorum/);
});

const clients = (layout: StageLayout): ReactNode => <Clients layout={layout} />;

test.each([
  [360, 1, 1],
  [390, 1, 2],
  [400, 4, 0],
])('shows full names at %i pixels for %i producers and %i consumers', (width, producerCount, consumerCount) => {
  const { all } = draw({ ...PHONE, width }, clients, ({ producers, consumers }) => ({
    producers: numbered(producers, 'producer', producerCount),
    consumers: numbered(consumers, 'consumer', consumerCount),
  }));
  expect(all('[data-host]').length).toBeGreaterThan(1);
  for (const box of all('[data-host]'))
    expect(box.querySelector('text')?.textContent).toBe(box.getAttribute('data-host'));
});

function numbered<Row>(rows: readonly Row[], kind: string, count: number): Row[] {
  return rows
    .slice(0, 1)
    .flatMap((row) =>
      Array.from({ length: count }, (_, i) => ({ ...row, host: `${kind}-${i + 1}`, name: `${kind}-${i + 1}` })),
    );
}

test("shows the compression ratio below a producer's name on a phone if it does not fit beside it", () => {
  const compression = { codec: 'snappy', recordBytes: 1000, compressedBytes: 234, cpuUs: 1 };
  const { all } = draw(PHONE, clients, ({ producers }) => ({
    producers: producers
      .slice(0, 1)
      .flatMap((row) => [1, 2, 3, 4, 5].map((n) => ({ ...row, host: `p${n}`, name: 'snappy', compression }))),
    consumers: [],
  }));
  expect(all('[data-host=p1]')[0]?.textContent).toMatch(/23%$/);
});

test('shows the isolation level of narrow consumers on a phone if they differ in it', () => {
  const levels = ['read_committed', 'read_uncommitted'] as const;
  const { all } = draw(PHONE, clients, ({ producers, consumers }) => ({
    producers: producers.slice(0, 1),
    consumers: consumers
      .slice(0, 1)
      .flatMap((row) => levels.map((isolation) => ({ ...row, host: isolation, isolation }))),
  }));
  expect(all('[data-host=read_committed] text').at(-1)?.textContent).toBe('committed');
  expect(all('[data-host=read_uncommitted] text').at(-1)?.textContent).toMatch(/uncommitted$/);
});

test.each([
  ['PreparingRebalance', true],
  ['Reconciling', true],
  ['Stable', false],
] as const)("shows whether a consumer's group is rebalancing on a phone: %s", (state, says) => {
  const group: GroupView = {
    groupId: 'billing',
    coordinator: null,
    partition: 0,
    protocol: 'classic',
    state,
    generationId: 1,
    protocolName: null,
    members: [],
    offsets: [],
    lag: 0,
  };
  const { all } = draw(PHONE, clients, ({ consumers }) => ({
    consumers: consumers.slice(0, 1).map((row) => ({ ...row, group: 'billing' })),
    groups: [group],
  }));
  expect(all('svg')[0]?.textContent.includes('rebalanc')).toBe(says);
});

test("merges the labels of one broker's cut links on a phone", () => {
  const { all } = draw(
    PHONE,
    (layout) => <LinkLabels layout={layout} />,
    () => ({ links: ['b1', 'b2'].map((a) => ({ a, b: 'b3', cut: 'both', slow: false })) }),
  );
  expect(all('text').map((text) => text.textContent)).toEqual(['b3 ↔ b1, b2']);
});

test("shows the partition number but no checkpointed high watermark below a dead broker's narrow tank", () => {
  const { all } = draw(DESKTOP, cardsAndStrip);
  expect(['b1', 'b2'].map((host) => all(`[data-host=${host}] [data-partition="orders-1"] text`).length)).toEqual([
    1, 2,
  ]);
});

test('draws no link of a dead broker in a live colour, even before its failure is detected', () => {
  const { all } = draw(DESKTOP, cables, ({ brokers, metadata }) => ({
    links: [],
    metadata: { ...metadata, liveBrokers: [1, 2, 3] },
    brokers: brokers.map((row) => (row.brokerId === 3 ? { ...row, process: 'killed' } : row)),
  }));
  const live = all('path[stroke="var(--fetch)"], path[stroke="var(--produce)"], path[stroke="var(--control)"]').map(
    (path) => path.getAttribute('d'),
  );
  const { layout } = draw(DESKTOP, cables);
  const others = [...layout.cards, ...layout.left.boxes, ...layout.right.boxes].map(({ host }) => host);
  const ways = (to: string) =>
    others
      .flatMap((from) =>
        (['fetch', 'control'] as const).flatMap((kind) =>
          from === to ? [] : (routeOf(layout, from, to, kind)?.track ?? []),
        ),
      )
      .map((track) => trackPath(track));
  expect(['b1', 'b2', 'b3'].map((host) => ways(host).some((way) => live.includes(way)))).toEqual([false, true, false]);
});

const withLosses = (): Partial<View> => ({
  losses: ['orders-0', 'orders-1'].map((key) => ({ key, fromOffset: 12, recordCount: 2, atUs: 0 })),
});

test.each([DESKTOP, PHONE])(
  "draws lost records as a labelled, crossed-out block on the leader's tank only, at $width",
  (size) => {
    const marks = draw(size, cardsAndStrip, withLosses).all('[aria-label*="orders-0"] .lost-mark');
    expect(marks.map((mark) => mark.closest('[data-host]')?.getAttribute('data-host'))).toEqual(['b2']);
    expect(marks[0]?.parentElement?.nextElementSibling?.textContent).toBe('2 lost');
    expect(marks[0]?.closest('[role=button]')?.getAttribute('aria-label')).toBe(
      'Why were records lost? orders-0, 2 lost',
    );
    expect(
      marks[0]
        ?.closest('[data-host]')
        ?.querySelector('[data-partition="orders-0"] > [role=button]')
        ?.getAttribute('aria-label'),
    ).toContain('2 acknowledged records were lost');
  },
);

test.each(['en', 'ko'] as const)('keeps the count in a shortened lost-records tag (%s)', async (language) => {
  await loadStrings(language);
  for (const width of [320, 360, 390, 430]) {
    const { all } = draw(
      { ...PHONE, width },
      cardsAndStrip,
      () => ({ losses: [{ key: 'orders-0', fromOffset: 12, recordCount: 18, atUs: 0 }] }),
      language,
    );
    expect(all('.lost-mark')[0]?.parentElement?.nextElementSibling?.textContent).toMatch(/^18/);
  }
});

test.each([50, 84, 160])(
  'counts the lost records of the partitions that a broker leads on a dense card of width %i',
  (width) => {
    const { all } = draw(
      DESKTOP,
      ({ cards, card }) =>
        cards.map((placed) => (
          <DenseCard key={placed.host} placed={placed} card={{ ...card, width }} focus={null} hasButton={false} />
        )),
      () => ({ losses: [{ key: 'orders-0', fromOffset: 12, recordCount: 18, atUs: 0 }] }),
    );
    expect(all('.lost-mark').map((mark) => mark.parentElement?.querySelector('text')?.textContent)).toEqual(['18']);
    expect(
      all('.lost-mark')[0]?.closest('.pressable')?.querySelector('[role=button]')?.getAttribute('aria-label'),
    ).toMatch(/^Broker 2.*orders-0: 18 lost/);
  },
);

test('draws the lost-records block on a narrow tank, and lists it in the legend only after a loss', () => {
  expect(
    draw(DESKTOP, cardsAndStrip, withLosses).all(
      '[role=button][aria-label="Why were records lost? orders-1, 2 lost"] .lost-mark',
    ),
  ).toHaveLength(1);
  const named = [withLosses, undefined].map((change) =>
    draw(DESKTOP, () => <LegendList field={null} />, change)
      .all('li:has(.lost-mark)')
      .map((entry) => entry.textContent),
  );
  expect(named).toEqual([['acknowledged, then lost'], []]);
});

test.each([
  [{ width: 1000, height: 712 }, 'leader: broker 1'],
  [{ width: 1000, height: 489 }, 'stale metadata'],
])('names a stale leader on a narrow card only if the correction fits too: %o', (size, said) => {
  const texts = draw(size, cardsAndStrip, ({ partitions }) => ({ partitions: partitions.slice(0, 1) })).all(
    '[data-host=b3] text',
  );
  expect(texts.map((text) => text.textContent)).toContain(said);
});

test('keeps both lines of a small client box clear of its bottom edge', () => {
  const { layout, all } = draw(PHONE, (placed) => <Clients layout={placed} />);
  const [box] = layout.left.boxes;
  const lowest = Math.max(...all(`[data-host="${box?.host}"] text`).map((text) => Number(text.getAttribute('y'))));
  expect((box?.y ?? 0) + (box?.height ?? 0) - lowest).toBeGreaterThanOrEqual(9);
});

test("shows the partition's full znode path if it fits in the ensemble strip", () => {
  const { all } = draw(
    DESKTOP,
    (layout) => <EnsembleStrip layout={layout} />,
    ({ partitions }) => ({ partitions: partitions.map((row) => ({ ...row, topic: 'lines-none' })) }),
  );
  expect(all('text').map((text) => text.firstChild?.textContent)).toContain('lines-none/partitions/0/state');
});

test('shows the count and offset of lost records in the partition panel', () => {
  const said = draw(
    DESKTOP,
    () => (
      <foreignObject>
        <PartitionPanel />
      </foreignObject>
    ),
    withLosses,
  )
    .all('.lens text, .lens .note')
    .map((part) => part.textContent);
  expect(said).toEqual([expect.stringMatching(/^2 acknowledged .*The loss began at offset 12/)]);
});

test.each([DESKTOP, PHONE])('separates the ISR members so that they do not read as one number, at $width', (size) => {
  const texts = draw(size, (layout) => <EnsembleStrip layout={layout} />).all('text');
  expect(texts.map((text) => text.textContent)).toContain('leader 2, epoch 4, ISR 2,3');
});

test('never truncates the rejection label of a producer', () => {
  const { all } = draw(
    { width: 320, height: 460 },
    (layout) => <Clients layout={layout} />,
    ({ producers, nowUs }) => {
      const from = producers[0]?.name ?? '';
      const event = {
        type: 'RequestRefused',
        brokerId: 2,
        api: 'Produce',
        from,
        topic: 'orders',
        partition: 0,
        error: 'NOT_ENOUGH_REPLICAS',
      } as const;
      return { events: [{ id: 0, atUs: nowUs, host: 'b2', event }] };
    },
  );
  expect(all('text').map((text) => text.firstChild?.textContent)).toContain('rejected');
});

test('gives the placeholder for a missing replica a tooltip and no number', () => {
  const without = ({ brokers }: View): Partial<View> => ({
    brokers: brokers.map((broker) => ({ ...broker, replicas: [] })),
  });
  const { all } = draw(
    DESKTOP,
    (layout) =>
      layout.cards
        .slice(1, 2)
        .map((card) => (
          <BrokerCard
            key={card.host}
            placed={card}
            card={layout.card}
            scale={1}
            focus="orders-0"
            form="wide"
            isInDenseLayout={false}
          />
        )),
    without,
  );
  expect(all('text').filter((text) => /^\d+$/.test(text.textContent))).toEqual([]);
  expect(all('rect > title').map((title) => title.textContent)).toContain('No replica of orders-0 here');
});

test('distinguishes running, dead, paused, isolated, zombie and recovering brokers by shape and text', () => {
  const cut = ['b1', 'b3'].map((a) => ({ a, b: 'b2', cut: 'both', slow: false }) as const);
  const with2 = ({ brokers }: View, change: Partial<BrokerView>) => ({
    brokers: brokers.map((one) => (one.host === 'b2' ? { ...one, ...change } : one)),
  });
  const states: readonly (readonly [word: RegExp, change: (view: View) => Partial<View>])[] = [
    [/killed/, (view) => with2(view, { process: 'killed' })],
    [/paused/, (view) => with2(view, { process: 'paused' })],
    [/isolated/, () => ({ links: cut })],
    [/zombie/, ({ metadata }) => ({ metadata: { ...metadata, liveBrokers: [3] } })],
    [/recover/, (view) => with2(view, { process: 'starting', recovering: true })],
  ];
  const cardOf2 = (layout: StageLayout): ReactNode =>
    layout.cards.map((placed) =>
      placed.host === 'b2' ? (
        <BrokerCard
          key="b2"
          placed={placed}
          card={layout.card}
          scale={1}
          focus="orders-0"
          form="wide"
          isInDenseLayout={false}
        />
      ) : null,
    );
  const seen = [() => ({}), ...states.map(([, change]) => change)].map((change) => {
    const { all } = draw(DESKTOP, cardOf2, change);
    const frame = all('[data-host] > g:first-child *').map((part) =>
      ['d', 'x', 'stroke-dasharray'].map((name) => part.getAttribute(name)),
    );
    const head = all('[data-host] > g:nth-child(2) text').map((text) => text.textContent);
    return {
      frame: JSON.stringify(frame),
      strings: states.map(([word]) => word).filter((word) => word.test(head.join(' '))),
    };
  });
  expect(new Set(seen.map(({ frame }) => frame)).size).toBe(seen.length);
  expect(seen.map(({ strings }) => strings)).toEqual([[], ...states.map(([word]) => [word])]);
});
