// Compares the replicas' final states. This is the check on the validator, so it reads no trace.
import { z } from 'zod';

/** The commands that a state machine holds after it has applied the log up to `index`. */
const replica = z.strictObject({
  server: z.coerce.string(),
  index: z.int(),
  commands: z.array(z.coerce.string()),
});

type Replica = z.infer<typeof replica>;

/**
 * Describes how the states in a harness's `.states` file are wrong, if they are.
 *
 * @throws Error if the file is malformed, or has nothing to compare
 */
export function compareStates(text: string, exactlyOnce: boolean): string | undefined {
  const replicas = text
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => replica.parse(JSON.parse(line)))
    .toSorted((a, b) => a.index - b.index);
  if (replicas.length < 2) throw new Error('expected the final states of at least two replicas');
  return replicas
    .flatMap((each, at) => [
      difference(each, replicas[at + 1] ?? each),
      exactlyOnce ? repeat(each) : undefined,
    ])
    .find((problem) => problem !== undefined);
}

function difference(behind: Replica, ahead: Replica): string | undefined {
  const isPrefix = behind.commands.every((command, at) => command === ahead.commands[at]);
  const isComplete = behind.index < ahead.index || behind.commands.length === ahead.commands.length;
  if (isPrefix && isComplete) return undefined;
  return `${behind.server} at index ${behind.index} differs from ${ahead.server} at index ${ahead.index}`;
}

function repeat({ server, commands }: Replica): string | undefined {
  const repeated = commands.find((command, at) => commands.indexOf(command) < at);
  return repeated === undefined ? undefined : `${server} has executed ${repeated} twice`;
}
