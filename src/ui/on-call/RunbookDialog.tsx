import { BOOTSTRAP } from '../../lessons/on-call/cause.ts';
import { Modal } from '../components/Modal.tsx';
import { usePanelStrings } from '../context/playground-context.tsx';

const QUERIES = [
  'docker ps -a',
  'df -h',
  'docker exec checkout nc -zv -w 5 b1 9092',
  `kafka-topics.sh ${BOOTSTRAP} --describe`,
  `kafka-configs.sh ${BOOTSTRAP} --describe --entity-type brokers`,
  `kafka-configs.sh ${BOOTSTRAP} --describe --entity-type topics --entity-name orders`,
  `kafka-consumer-groups.sh ${BOOTSTRAP} --describe --group billing`,
  `kafka-metadata-quorum.sh ${BOOTSTRAP} describe --status`,
  `kafka-console-consumer.sh ${BOOTSTRAP} --topic orders --max-messages 30 | cut -c1-20 | sort`,
];

const CHANGES = [
  `kafka-configs.sh ${BOOTSTRAP} --alter --entity-type topics --entity-name orders --delete-config NAME`,
  `kafka-configs.sh ${BOOTSTRAP} --alter --entity-type brokers --entity-name ID --add-config NAME=VALUE`,
  `kafka-consumer-groups.sh ${BOOTSTRAP} --group GROUP --reset-offsets --topic orders:PARTITION --to-offset OFFSET --execute`,
];

/** Describes the shop and its usual commands, which are the same in every case. */
export function RunbookDialog({ onRun }: { readonly onRun: (command: string) => void }) {
  const strings = usePanelStrings().onCall;
  return (
    <Modal help="learn/on-call" title={strings.runbook}>
      <div className="case-runbook case-wide">
        <p>{strings.runbookIntro}</p>
        {QUERIES.map((command) => (
          <button key={command} type="button" className="case-code" onClick={() => onRun(command)}>
            {command}
          </button>
        ))}
        <p>{strings.runbookChanges}</p>
        {CHANGES.map((command) => (
          <code key={command} className="case-code">
            {command}
          </code>
        ))}
      </div>
    </Modal>
  );
}
