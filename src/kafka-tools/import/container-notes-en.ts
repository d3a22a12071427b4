import { list, type Items } from './note-lists.ts';

/** What a Compose file leaves undecided about connections, and why its servers cannot reach each other. */
export const containerNotesEn = {
  unsetVariable: (service: string, setting: string, variables: Items) =>
    `${setting} of service ${service} depends on ${list(variables) || 'a variable'}, whose value the files do not give.`,
  unreadableValue: (service: string, setting: string) =>
    `${setting} of service ${service} is empty or has quotes, line breaks or other unusual characters, which images treat differently.`,
  containerIp: (service: string) =>
    `Service ${service} advertises its container’s IP address, which only some hosts can reach.`,
  unknownImage: (service: string, image: string) =>
    `Service ${service} runs ${image === '' ? 'an image of your own' : `the image ${image}`}, whose listener defaults are not known.`,
  ownCommand: (service: string) => `Service ${service} runs a command or script that may change its listeners.`,
  notSimulated: (service: string, config: string) => `Service ${service} sets ${config}, which is not simulated.`,
  imageDefault: (image: string, setting: string) =>
    `${setting} is not set, and what ${image} does without it depends on the build of the image.`,
  versionRule: (image: string, rule: string) =>
    `Whether ${image} starts depends on a rule that differs between Kafka versions: ${rule}.`,
  networkMode: (service: string, mode: string) =>
    `Service ${service} has network_mode: ${mode}, so its addresses depend on the Docker installation or on another container.`,
  internalNetwork: (service: string) =>
    `Service ${service} is only in internal or VLAN networks, where Docker may not publish its ports.`,
  undecidedPort: (service: string, port: string) =>
    `Service ${service} publishes ${port}, and the file does not say which port of localhost that is, if any.`,
  sharedPort: (services: Items, port: number) =>
    `These services all publish port ${port}, and only the first to start gets it: ${list(services)}.`,
  outsideBind: (service: string, host: string) =>
    `Service ${service} binds a listener to ${host}, and starts only if that is an address of its own container.`,
  otherBrokers: () => 'The imported brokers are not exactly those of the Compose file.',
  tooLarge: () => 'The Compose file’s names, networks or ports exceed the limits of a scenario.',
  requiredVariable: (variables: Items) => `The image exits unless ${variables.join(' or ')} is set.`,
  rejectedVariable: (variable: string) => `The image exits if ${variable} is set.`,
  unreachableBrokers: (services: Items, cause: string) =>
    `Connections on the inter-broker listener fail from these services: ${list(services)}. ${cause}`,
  unreachableQuorum: (service: string, config: string, address: string) =>
    `Service ${service} has ${address} in ${config}, but from its container that address does not lead to ${config === 'zookeeper.connect' ? 'ZooKeeper’s client port' : 'that controller’s listener'}.`,
  undecidedQuorum: (service: string, config: string, address: string) =>
    `Service ${service} has ${address} in ${config}, and the file does not say what listens there.`,
};
