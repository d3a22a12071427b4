export const manualEn = {
  title: 'Highwater manual',
  open: 'Open Highwater',
  contents: 'Contents',
  next: (title: string): string => `Next: ${title}`,
  search: 'Search the manual',
  searching: 'Searching…',
  results: (count: number): string => `${count} ${count === 1 ? 'result' : 'results'}`,
  searchFailed: 'The manual could not be loaded for the search. Check your connection.',
  retry: 'Retry',
  replay: 'Play from the start',
};
