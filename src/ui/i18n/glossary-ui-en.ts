/** English strings for the glossary UI. The definitions in `glossary-en.ts` are loaded on demand. */
export const glossaryUiEn = {
  title: 'Glossary',
  find: 'Find a term',
  nothingFound: 'No matching terms.',
  inKafka: 'In Kafka:',
  openInspector: 'See it in the Inspector',
};
