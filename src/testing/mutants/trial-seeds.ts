import { hashOf } from '../../runtime/in-process/player.ts';
import { playSwarmSeed } from '../../simulation/swarm.ts';
import { beginTrial } from './guard-switch.ts';

/* Plays the seeds that the arguments name, such as `kraft:7`, up to the first that catches the disabled guard. */

for (const name of process.argv.slice(2)) {
  const [mode, seed] = name.split(':');
  const endTrial = beginTrial();
  const { failure, player } = playSwarmSeed(Number(seed), mode === 'kraft' ? mode : 'zookeeper');
  endTrial({ name, failure: failure?.check ?? null, hash: hashOf(player) });
  if (failure !== null && process.env.DISABLED_GUARD !== '') break;
}
