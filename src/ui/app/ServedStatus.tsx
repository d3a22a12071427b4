import { Icon } from '../components/Icon.tsx';
import { usePlayground, useStrings } from '../context/playground-context.tsx';

/** Shows the addresses of a served cluster, in the form that a client's configuration takes. */
export function BootstrapServers() {
  const { bootstrapHint } = useStrings().served;
  const servers = usePlayground(({ status }) => status?.served?.bootstrapServers.join(','));
  const protocol = usePlayground(({ status }) => status?.served?.securityProtocol);
  return servers === undefined ? null : (
    <code className="bootstrap-servers" title={`${bootstrapHint}\n${servers}\nsecurity.protocol=${protocol}`}>
      bootstrap.servers={servers}
    </code>
  );
}

/** Warns that the page shows a served cluster's last known state. */
export function DisconnectedBanner() {
  const { disconnected } = useStrings().served;
  const isDisconnected = usePlayground(({ status }) => status?.served?.isConnected === false);
  return isDisconnected ? (
    <div className="banner" role="alert">
      <Icon name="cut" size={15} />
      <span>{disconnected}</span>
    </div>
  ) : null;
}
