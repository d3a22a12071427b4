import * as fc from 'fast-check';

// Vitest loads this before each test file. fast-check would otherwise draw a new seed in every run of CI.
fc.configureGlobal({ seed: Number(process.env['HIGHWATER_PROPERTY_SEED'] ?? 1) });
