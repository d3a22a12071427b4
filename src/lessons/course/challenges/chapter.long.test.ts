import { playChapter } from '../play-chapter.test-support.ts';
import { challenges } from './chapter.ts';

playChapter(challenges);
