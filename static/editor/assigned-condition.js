// Finds an assignment that serves as a condition, which nearly always lacks two of the signs of `===`. As in ESLint and in C
// compilers, a further pair of parentheses says that it is meant.

/** @typedef {import("acorn").AnyNode} Node */

const COMPARISON = /^([=!]==?|[<>]=?)$/;
/** The methods of arrays whose callback returns a condition. */
const SEARCH = /^(filter|some|every|find\w*)$/;

/**
 * Returns the first assignment below `node` that serves as a condition.
 * @param {Node} node a part of a tree that was parsed with `preserveParens`
 * @param {Node[]} [parents] the nodes around it, the nearest first
 * @returns {import("acorn").AssignmentExpression | undefined}
 */
export function findAssignedCondition(node, parents = []) {
  if (node.type === "AssignmentExpression" && node.operator === "=" && isMistaken(node, parents)) return node;

  const path = [node, ...parents];
  for (const child of Object.values(node).flat()) {
    const found = typeof child?.type === "string" && findAssignedCondition(child, path);
    if (found) return found;
  }
  return undefined;
}

/**
 * @param {import("acorn").AssignmentExpression} assignment
 * @param {Node[]} parents
 */
function isMistaken(assignment, parents) {
  const pairs = parents.findIndex(({ type }) => type !== "ParenthesizedExpression");
  const [parent, ...above] = parents.slice(pairs);
  const neededPairs = ["ConditionalExpression", "LogicalExpression", "UnaryExpression"].includes(parent.type) ? 1 : 0;
  if (pairs > neededPairs) return false;
  if (isCondition(parents[pairs - 1] ?? assignment, [parent, ...above])) return true;

  // `const isFree = vote = null || vote === from` assigns the whole test.
  const isValueUsed = ["VariableDeclarator", "ReturnStatement", "LogicalExpression"].includes(parent.type);
  return isValueUsed && assignment.right.type === "LogicalExpression" && hasComparison(assignment.right);
}

/**
 * Returns whether the value of `node` decides between two ways.
 * @param {Node} node
 * @param {Node[]} parents
 * @returns {boolean}
 */
function isCondition(node, [parent, ...above]) {
  switch (parent.type) {
    case "IfStatement":
    case "WhileStatement":
    case "DoWhileStatement":
    case "ForStatement":
    case "ConditionalExpression":
      return parent.test === node;
    case "UnaryExpression":
      return parent.operator === "!";
    case "LogicalExpression":
      return parent.operator !== "??" && (parent.left === node || isCondition(parent, above));
    case "ParenthesizedExpression":
      return isCondition(parent, above);
    case "ArrowFunctionExpression":
      return isSearch(above[0]);
    default:
      return false;
  }
}

/** @param {Node} node */
function isSearch(node) {
  if (node.type !== "CallExpression" || node.callee.type !== "MemberExpression") return false;
  return node.callee.property.type === "Identifier" && SEARCH.test(node.callee.property.name);
}

/**
 * @param {Node} node
 * @returns {boolean}
 */
function hasComparison(node) {
  if (node.type === "LogicalExpression") return hasComparison(node.left) || hasComparison(node.right);
  return node.type === "BinaryExpression" && COMPARISON.test(node.operator);
}
