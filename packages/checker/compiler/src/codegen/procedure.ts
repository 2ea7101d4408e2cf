import type { Plan } from '../ir/plan.js';
import { declareLocal, lazyArgumentCode } from './definitions.js';
import type { CodeWriter } from './writer.js';

/**
 * A recursive action, in continuation-passing style: its last parameter is the function that runs the rest of the plan.
 * Like all code of a plan, both functions return true to stop the enumeration.
 */
export function writeProcedureStep(
  w: CodeWriter,
  plan: Plan<'procedure' | 'call' | 'return'>,
  write: (plan: Plan) => void,
): void {
  if (plan.step === 'procedure') {
    const [name, then] = [w.fresh('action'), w.fresh('then')];
    w.emitted.set(`call ${plan.id}`, name).set(`return ${plan.id}`, then);
    w.recursions.set(name, plan.span);
    const parameters = [...plan.parameters.map((local) => declareLocal(w, local, true)), then];
    w.block(`function ${name}(${parameters.join(', ')})`, () => write(plan.body));
    return write(plan.next);
  }
  const operands = plan.arguments.map((operand) => lazyArgumentCode(w, operand));
  if (plan.step === 'call') {
    const rest = w.fresh('rest');
    const results = plan.results.map((local) => declareLocal(w, local));
    w.block(`function ${rest}(${results.join(', ')})`, () => write(plan.next));
    operands.push(rest);
  }
  w.push(`if (${w.emitted.get(`${plan.step} ${plan.id}`)}(${operands.join(', ')})) return true;`);
}
