import type { ViewportPoint } from '../../app/store/playground-store.ts';
import { focusPartition } from '../../app/store/selectors.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { partitionItems, topicItems } from './menu-items.ts';
import { Item, Popover } from './Popover.tsx';

/** The menu of the focused partition and its topic. */
export function PartitionMenu({ at }: { readonly at: ViewportPoint }) {
  const { playground } = usePage();
  const strings = useStrings();
  const partition = usePlayground(focusPartition);
  if (partition === null) return null;
  return (
    <Popover at={at} title={partition.key}>
      {partitionItems(playground, strings, partition).map((item) => (
        <Item key={item.id} icon={item.icon} text={item.text} hint={item.hint} onPress={item.press} />
      ))}
      <p className="menu-head" role="presentation">
        {strings.operator.topicHead(partition.topic)}
      </p>
      {topicItems(playground, strings, partition).map((item) => (
        <Item key={item.id} icon={item.icon} text={item.text} hint={item.hint} onPress={item.press} />
      ))}
    </Popover>
  );
}
