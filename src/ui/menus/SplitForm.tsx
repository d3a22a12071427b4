import { Menu } from '@base-ui/react/menu';
import { useState } from 'react';
import { Icon } from '../components/Icon.tsx';
import { useItemProps } from './Entries.tsx';
import { issuing, machineName, type MenuContext } from './menu-entries.ts';
import { linkedHosts, splitCommands } from './network-entries.ts';

/** Lets the user tick machines, and cuts every link between them and the others. */
export function SplitForm({ context, host }: { readonly context: MenuContext; readonly host: string }) {
  const [ticked, setTicked] = useState<readonly string[]>([host]);
  const hosts = linkedHosts(context.view);
  const commands = splitCommands(
    context.view,
    hosts.filter((one) => ticked.includes(one)),
  );
  return (
    <>
      {hosts.map((one) => (
        <Menu.CheckboxItem
          key={one}
          className="menu-item"
          checked={ticked.includes(one)}
          onCheckedChange={(isTicked) =>
            setTicked(isTicked ? [...ticked, one] : ticked.filter((other) => other !== one))
          }
        >
          <i className="menu-checkbox">
            <Icon name="check" size={11} />
          </i>
          <span>{machineName(context, one)}</span>
        </Menu.CheckboxItem>
      ))}
      <Menu.Item
        className="btn pri menu-submit"
        disabled={commands.length === 0}
        {...useItemProps(issuing(context, commands))}
      >
        {context.strings.stageMenu.network.splitNow}
      </Menu.Item>
    </>
  );
}
