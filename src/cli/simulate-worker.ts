import { prepareDrill } from '../simulation/drill/drill.ts';
import { prepareJob } from './simulate-job.ts';
import type { PoolJob } from './simulate-pool.ts';

// A process that `simulate-pool.ts` forks. Its first message is the job, and each later one is a run to play.
process.once('message', (job: PoolJob) => {
  const { play } = job.kind === 'drill' ? prepareDrill(job.scenario) : prepareJob(job);
  process.on('message', (run: number) => process.send?.(play(run)));
  process.send?.('ready');
});
