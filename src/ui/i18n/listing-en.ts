export const listingEn = {
  client: 'Client',
  codeOf: (name: string) => `The code of ${name}`,
  aborting: 'A call has failed, so the processor is in abortTransaction().',
  fenced: 'The producer was fenced, so the processor has left this loop.',
  commits: {
    auto: 'enable.auto.commit is true, so poll() commits the records of earlier polls at intervals.',
    never: 'enable.auto.commit is false and no line commits, so the group stores no offset.',
  },
  readOnly:
    'This listing leaves out error handling and closing. To change code yourself, open a code exercise in the course.',
};
