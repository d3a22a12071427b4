import { playChapter } from '../play-chapter.test-support.ts';
import { deciders } from './chapter.ts';

playChapter(deciders);
