import type { SegmentFiles } from './segment-files.js';
import { type Command, commandPrefix, type Reply } from './writer-protocol.js';

const [newline, prefix] = [0x0a, commandPrefix.charCodeAt(0)];

/**
 * The logic of the trace writer process.
 *
 * @param filesOf creates the segment files of a configuration
 * @returns a function that takes the next bytes from the member, split anywhere. It writes only whole lines
 */
export function createCommandRunner(
  filesOf: (configuration: number) => SegmentFiles,
  reply: (reply: Reply) => void,
): (bytes: Buffer) => void {
  const files = new Map<number, SegmentFiles>();
  const failed = new Set<number>();
  let current = 0;
  let partialLine = Buffer.alloc(0);

  const attempt = (configuration: number, operation: (files: SegmentFiles) => void): void => {
    if (failed.has(configuration)) return;
    const own = files.get(configuration) ?? filesOf(configuration);
    files.set(configuration, own);
    try {
      operation(own);
    } catch (error) {
      own.close();
      failed.add(configuration);
      reply({ type: 'failed', configuration, error: error instanceof Error ? error.message : String(error) });
    }
  };

  const run = (command: Command): void => {
    if (command.type === 'ping') return reply({ type: 'pong' });
    const { type, configuration } = command;
    if (type === 'use') current = configuration;
    else if (type === 'close') {
      files.get(configuration)?.close();
      files.delete(configuration);
      failed.delete(configuration);
    } else {
      if (type === 'resume') failed.delete(configuration);
      attempt(configuration, (own) => {
        own.open(command.header);
        if (type === 'resume') reply({ type: 'resumed', configuration });
      });
    }
  };

  return (bytes) => {
    const input = partialLine.length === 0 ? bytes : Buffer.concat([partialLine, bytes]);
    const lines = input.subarray(0, input.lastIndexOf(newline) + 1);
    partialLine = Buffer.from(input.subarray(lines.length));
    for (let rest = lines; rest.length > 0;) {
      const isCommand = rest[0] === prefix;
      const length = rest.indexOf(isCommand ? '\n' : `\n${commandPrefix}`) + 1 || rest.length;
      const part = rest.subarray(0, length);
      if (isCommand) run(JSON.parse(part.toString('utf8', 1)) as Command);
      else attempt(current, (own) => own.write(part));
      rest = rest.subarray(length);
    }
  };
}
