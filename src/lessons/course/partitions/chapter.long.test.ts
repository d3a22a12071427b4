import { playChapter } from '../play-chapter.test-support.ts';
import { partitions } from './chapter.ts';

playChapter(partitions);
