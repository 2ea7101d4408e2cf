// An action must run again in each step, but its guards can have an index or a view.
import { each, exists } from '../loops/scans.js';
import { filter, unionOfEach } from '../values/sets.js';
import { any } from './actions.js';
import { and, or } from './logic.js';
import { orUndefined } from './lookups.js';
import { call, literal, operands, type Term, term, uses } from './terms.js';

/**
 * The elements of a set for which an action may take a step, or fail. All of them if a guard cannot be evaluated.
 *
 * @param action a lambda
 */
export function enabledIn(set: Term, action: Term): Term {
  const found = selection(set, action.binds[0] as Term, operands(action)[0]);
  return found === undefined ? set : call('??', orUndefined(found), set);
}

function selection(set: Term, x: Term, action: Term): Term | undefined {
  const [range, inner] = operands(action);
  // With the loops of `\E n \in Node, m \in msgs` exchanged, the messages can be looked up by n.
  if (action.op === each && !range.free.has(x)) {
    const found = selection(set, x, operands(inner)[0]);
    return found && call(unionOfEach, range, term('lambda', [found], inner.binds));
  }
  const guard = guardOf(action);
  return guard && call(filter, set, term('lambda', [guard], [x]));
}

/** The tests with which an action begins. If they are false, it evaluates nothing else, and takes no step. */
function guardOf(action: Term): Term | undefined {
  if (!uses(action, 'step')) return action;
  const [first, second, third] = operands(action);
  if (action.op === any) {
    const left = guardOf(first);
    const right = guardOf(second);
    return left && right && or(left, right);
  }
  if (action.op !== '&&' && action.op !== 'if' && action.op !== each) return undefined;
  if (uses(first, 'step')) return undefined;
  const inner = guardOf(action.op === each ? operands(second)[0] : second);
  if (action.op === '&&') return inner ? and(first, inner) : first;
  if (action.op === each) return inner && call(exists, first, term('lambda', [inner], second.binds));
  return call('if', first, inner ?? literal(true), guardOf(third) ?? literal(true));
}
