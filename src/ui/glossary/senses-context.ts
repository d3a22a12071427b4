import { createContext } from 'react';
import type { Sense } from '../../lessons/format/senses.ts';

/** The meanings that the surrounding lesson gives to words with several. */
export const SensesContext = createContext<readonly Sense[]>([]);
