import type { AnyNode, CallExpression, Position } from 'acorn';
import { bindingsOf, childrenOf, isFunction, methodOf, nodesOf, parse, rootOf } from './syntax.js';

/** An expression that may change state which outlives its function. */
export interface WriteSite {
  readonly start: Position;
  /** An expression that is true there if it does. Only the receiver tells `map.delete(key)` from `db.delete(table)`. */
  readonly condition: string;
}

/** The variables of a function, and whether each holds an object that the function has created. */
type Locals = ReadonlyMap<string, boolean>;

const mutators =
  /^(?:set|add|put|del|delete|remove|clear|reset|invalidate|flushAll|push|pop|shift|unshift|splice)$/;
/** Their callbacks belong to one call of the outer function. */
const iterators = /^(?:forEach|map|flatMap|filter|reduce|replace|replaceAll|each|then|catch|finally)$/;
/** The helpers of compilers, and Istanbul's counters. */
const generatedNames = /^(?:__[a-z]|_define_?[pP]roperty|cov_)/;

/** Undefined if the script cannot be parsed. */
export function writeSitesOf(source: string): readonly WriteSite[] | undefined {
  const sites: WriteSite[] = [];
  function visit(node: AnyNode, parent: AnyNode, outer: Locals | undefined): void {
    if ('id' in node && node.id && generatedNames.test(rootOf(node.id))) return;
    const locals = isFunction(node) ? localsOf(node, parent, outer) : outer;
    const target = targetOf(node);
    if (locals !== undefined && node.loc) {
      const isAssignment = target !== undefined && isShared(target, locals);
      const isCall = node.type === 'CallExpression';
      const condition = isCall ? conditionOf(node, parent, locals, source) : isAssignment && 'true';
      if (condition) sites.push({ start: node.loc.start, condition });
    }
    for (const child of childrenOf(node))
      visit(child, node.type === 'ChainExpression' ? parent : node, locals);
  }
  const program = parse(source);
  if (program !== undefined) visit(program, program, undefined);
  return program && sites;
}

function targetOf(node: AnyNode): AnyNode | undefined {
  if (node.type === 'AssignmentExpression') return node.left;
  const isDelete = node.type === 'UnaryExpression' && node.operator === 'delete';
  return isDelete || node.type === 'UpdateExpression' ? node.argument : undefined;
}

function isShared(target: AnyNode, locals: Locals): boolean {
  if (target.type === 'Identifier') return !locals.has(target.name);
  if (/Pattern$|^Property$|^RestElement$/.test(target.type))
    return childrenOf(target).some((part) => isShared(part, locals));
  return target.type !== 'Literal' && isSharedObject(target, locals);
}

function isSharedObject(node: AnyNode, locals: Locals): boolean {
  return locals.get(rootOf(node)) !== true && !rootOf(node).startsWith('cov_');
}

function conditionOf(call: CallExpression, parent: AnyNode, locals: Locals, source: string): string | false {
  const {
    callee,
    arguments: [first],
  } = call;
  const text = source.slice(callee.start, callee.end);
  if (text === 'Object.assign' && first !== undefined)
    return !isFresh(first) && isSharedObject(first, locals) && 'true';
  const isDiscarded = parent.type === 'ExpressionStatement';
  if (isDiscarded && /Sync\)?$/.test(text)) return 'true';
  // Other reads cannot be told from the parameters of a query.
  const isAccess = mutators.test(methodOf(call)) || /cache\.(?:get|has)$/i.test(text);
  if (callee.type !== 'MemberExpression' || !isAccess || !isSharedObject(callee, locals)) return false;
  // The condition must not repeat a call.
  const hasCall = nodesOf(callee).some(({ type }) => /^(?:Call|New|Await|Update|Assignment)/.test(type));
  if (hasCall || (isDiscarded && /cache|lru/i.test(text))) return isDiscarded && 'true';
  const receiver = source.slice(callee.object.start, callee.object.end);
  const kinds = isDiscarded ? 'Array|Map|Set|Cache|LRU' : 'Array|Map|Set|LRU';
  return `/${kinds}/.test(({}).toString.call(${receiver}) + (${receiver}).constructor.name.match(/Cache$/))`;
}

function localsOf(owner: AnyNode, parent: AnyNode, outer: Locals | undefined): Locals {
  const locals = new Map(iterators.test(methodOf(parent)) ? outer : undefined);
  if (parent.type === 'MethodDefinition' && parent.kind === 'constructor') locals.set('this', true);
  function declare(node: AnyNode): void {
    const isCreated =
      node.type === 'VariableDeclarator' && node.id.type === 'Identifier' && isFresh(node.init);
    for (const name of bindingsOf(node)) locals.set(name, isCreated);
    for (const child of childrenOf(node)) if (!isFunction(child)) declare(child);
  }
  declare(owner);
  return locals;
}

function isFresh(value: AnyNode | null | undefined): boolean {
  if (!value) return false;
  const isCopy = /^(?:map|filter|slice|split|concat|from|keys|values|entries|parse|structuredClone)$/.test(
    methodOf(value),
  );
  return isCopy || /^(?:Array|Object|New|Await)Expression$/.test(value.type);
}
