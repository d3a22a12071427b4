import { serveCalls } from '../workers/serve-calls.ts';

serveCalls(import('./search-service.ts').then(({ searchService }) => searchService()));
