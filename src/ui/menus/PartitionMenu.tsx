import type { ViewportPoint } from '../../app/store/menus-and-dialogs.ts';
import { focusPartition } from '../../app/store/selectors.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { partitionItems, topicItems } from './menu-items.ts';
import { Item, Popover } from './Popover.tsx';
import { showRecord } from './show-record.ts';

/** The menu of the focused partition and its topic. */
export function PartitionMenu({ at }: { readonly at: ViewportPoint }) {
  const { playground } = usePage();
  const strings = useStrings();
  const partition = usePlayground(focusPartition);
  const leader = usePlayground(
    ({ focus }) =>
      focus?.replicas.find(({ brokerId, records }) => brokerId === partition?.leader && records.length > 0)?.brokerId ??
      null,
  );
  if (partition === null) return null;
  return (
    <Popover at={at} title={partition.key}>
      {leader === null ? null : (
        <Item
          icon="list"
          text={strings.stage.messages.newest}
          hint=""
          onPress={() => showRecord(playground.store, { brokerId: leader, offset: null }, at)}
        />
      )}
      {partitionItems(playground, strings, partition).map((item) => (
        <Item key={item.id} icon={item.icon} text={item.text} hint={item.hint} does={item.does} onPress={item.press} />
      ))}
      <p className="menu-head" role="presentation">
        {strings.operator.topicHead(partition.topic)}
      </p>
      {topicItems(playground, strings, partition).map((item) => (
        <Item key={item.id} icon={item.icon} text={item.text} hint={item.hint} does={item.does} onPress={item.press} />
      ))}
    </Popover>
  );
}
