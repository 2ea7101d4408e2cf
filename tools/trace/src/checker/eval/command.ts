import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { EvalFlags } from './handler.js';

export const addEval: CommandDefinition = defineCommand(
  `
Print the value of a constant TLA+ expression. Exit codes: 0 evaluated (also to FALSE), 2 error.
<expression>      the expression, in quotes
--spec <file>     TLA+ module whose definitions it may use (default: Integers, Sequences, FiniteSets, Bags and TLC)
--cfg <file>      with --spec: cfg file with the constants (default: NAME.cfg next to NAME.tla, if it exists)
--constant <name=value>  override a constant of the cfg file, such as N=3 or 'Node={a, b}'; can be repeated
--library <path>  with --spec: additional directory or jar to search for modules; can be repeated
synod eval 'SUBSET {1, 2}'`,
  async (_, expression: string, flags: EvalFlags) =>
    (await import('./handler.js')).evalCommand(expression, flags),
);
