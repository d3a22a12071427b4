import type { WireOperation } from '../../../engine/protocol/zookeeper-types.ts';
import { check } from '../properties.ts';
import { numbersIn } from '../statements.ts';
import { all, checkLabel, numberAt, textOf } from './drawn.ts';
import type { EnsembleOracle } from './ensemble-oracle.ts';
import { SERVER_STATEMENTS, SESSION_STATEMENTS } from './ensemble-statements.ts';

/** A watch that has fired and is not set again must be drawn for at least this long. */
const FIRED_US = 1_000_000;

/** Compares ZooKeeper's servers, znodes, watches and sessions with the engine. */
export function checkEnsemble(scene: Element, ensemble: EnsembleOracle): void {
  for (const card of all(scene, '[data-server]'))
    for (const label of all(card, '.server-role, .zxid > span:not([role=img])'))
      checkLabel(SERVER_STATEMENTS, textOf(label), { ensemble, host: card.getAttribute('aria-label') ?? '' });
  checkWrite(scene, ensemble);
  for (const znode of all(scene, '[data-znode]:not(.epoch)')) checkEphemeral(znode, ensemble);
  checkStateZnode(scene.querySelector('.znode.state'), ensemble);
  for (const watches of all(scene, '[data-watched]')) checkWatches(watches, ensemble);
  for (const card of all(scene, '[data-broker]')) {
    const id = numberAt(card, 'data-broker');
    for (const label of [...all(scene, `[data-session="b${id}"]`), ...all(card, '.role-chip, .control-note')])
      checkLabel(SESSION_STATEMENTS, textOf(label), { ensemble, id });
  }
}

/** The write is the leader's oldest that is not committed, or else its newest. */
function checkWrite(scene: Element, ensemble: EnsembleOracle): void {
  const property = 'a write shows the acknowledgments that have reached the leader';
  const pending = scene.querySelector('[data-write]');
  const [marked, awaited] = ['.has-write', '.awaits-write'].map((selector) =>
    all(scene, selector).map((mark) => mark.closest('[data-server]')?.getAttribute('aria-label') ?? ''),
  );
  const { leader = '' } = ensemble;
  const { log, tree } = (leader === '' ? null : ensemble.server(leader)) ?? {};
  const detail = `${textOf(pending)} on ${marked?.join()}, with the leader ${leader}`;
  if (log === undefined || tree === undefined) return check(pending === null && marked?.length === 0, property, detail);
  const zxid = pending === null ? log.lastZxid : numberAt(pending, 'data-write');
  const isApplied = ensemble
    .events('ZooKeeperTransactionApplied')
    .some((event) => event.host === leader && event.zxid === zxid);
  check(
    pending === null ? zxid === tree.lastZxid : !isApplied && zxid > tree.lastZxid && zxid <= log.lastZxid,
    'a write is drawn as pending until it is committed',
    detail,
  );
  const hasAcknowledged = (host: string): boolean =>
    host === leader
      ? log.flushedZxid >= zxid
      : ensemble.messages.some(
          (sent) =>
            sent.from === host &&
            sent.to === leader &&
            ensemble.isReceived(sent) &&
            (sent.message.kind === 'zabAck' || sent.message.kind === 'zabAckNewLeader') &&
            sent.message.zxid >= zxid,
        );
  check(marked?.every(hasAcknowledged) === true && awaited?.some(hasAcknowledged) === false, property, detail);
  if (pending === null) return;
  const [have = -1, ...counts] = numbersIn(pending.textContent);
  const isCounted = have === ensemble.hosts.filter(hasAcknowledged).length && have < ensemble.majority;
  check(isCounted && counts.join() === `${ensemble.voterCount},${ensemble.majority}`, property, detail);
}

function checkEphemeral(drawn: Element, ensemble: EnsembleOracle): void {
  const path = drawn.getAttribute('data-znode') ?? '';
  const [znode, text] = [ensemble.znode(path), textOf(drawn)];
  const look = ensemble.tree === undefined ? 'unknown' : znode === undefined ? 'absent' : 'ephemeral';
  const wasDeleted = look === 'absent' && ensemble.lastClose(path) !== undefined;
  const property = 'a znode is drawn as ZooKeeper has it';
  check(
    drawn.classList.contains(look) || (drawn.classList.contains('deleted') && wasDeleted),
    property,
    `${text}, but ${look}`,
  );
  const changes = ensemble
    .events('ZooKeeperTransactionApplied')
    .filter((event) => event.zxid <= (ensemble.tree?.lastZxid ?? 0) && event.zxid >= (znode?.czxid ?? Infinity))
    .flatMap((event) => event.changes.filter((change) => change.path === path));
  check(
    changes.every(({ event }) => event !== 'deleted'),
    property,
    `${text}, but it was deleted`,
  );
  for (const [, id] of text.matchAll(/(?:Owner: broker |of broker |"brokerid":\|)(\d+)/g)) {
    const isOwner = ensemble.messages.some(
      ({ to, message }) =>
        to === `b${id}` && message.kind === 'zkConnected' && message.sessionId === znode?.ephemeralOwner,
    );
    check(isOwner, 'a znode names the broker whose session owns it', text);
  }
}

function checkStateZnode(drawn: Element | null, ensemble: EnsembleOracle): void {
  if (drawn === null || ensemble.tree === undefined) return;
  const text = textOf(drawn);
  const data = ensemble.znode(drawn.getAttribute('aria-label') ?? '')?.data;
  const stored = JSON.parse(data ?? '{}') as Record<string, unknown>;
  const fields = [...text.matchAll(/"(\w+)":\|([^|]+)/g)];
  check(
    fields.length === (data === undefined ? 0 : 3) &&
      fields.every(([, name = '', value]) => JSON.stringify(stored[name]) === value) &&
      (!text.includes('is down') || ensemble.oracle.isDown(Number(stored.leader))),
    'a znode is drawn as ZooKeeper has it',
    `${text}, but ${data}`,
  );
}

function checkWatches(drawn: Element, ensemble: EnsembleOracle): void {
  const path = drawn.getAttribute('data-watched') ?? '';
  const [set = [], fired = []] = ['data-set', 'data-fired'].map((attribute) => {
    const element = drawn.querySelector(`[${attribute}]`);
    const ids = numbersIn(element?.getAttribute(attribute) ?? '');
    const named = numbersIn(element?.textContent ?? '').join();
    check(named === (ids.length > 3 ? String(ids.length) : ids.join()), 'a watch names its brokers', textOf(drawn));
    return ids;
  });
  const detail = `${textOf(drawn)} on ${path}`;
  const watches = (operation: WireOperation): boolean =>
    operation.op === 'setWatches'
      ? [...operation.data, ...operation.exists, ...operation.children].includes(path)
      : 'watch' in operation && operation.watch && operation.path === path;
  check(set.join() === ensemble.watchers(path).join(), 'a drawn watch is held by a server', detail);
  for (const id of ensemble.brokerIds) {
    const requests = ensemble.requests(id, watches).filter((sent) => ensemble.isReceived(sent));
    const { sentUs: firedUs = -Infinity, packet } = ensemble.notifications(id, path).at(-1) ?? {};
    const wasHeld = (packet?.sentUs ?? 0) < firedUs;
    if (set.includes(id))
      check(requests.length > 0 && !fired.includes(id), 'a drawn watch is held by a server', detail);
    else if (fired.includes(id))
      check(ensemble.nowUs - firedUs < 5 * FIRED_US, 'a watch that is drawn as fired has just fired', detail);
    else check(wasHeld || ensemble.nowUs - firedUs > FIRED_US, 'a watch that has just fired is drawn', detail);
  }
}
