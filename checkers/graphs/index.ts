/**
 * Does a directed graph have a cycle, and which is the shortest? Most contradictions in a history are cycles: each of
 * some events must come before the next one, and the last before the first.
 *
 * Strongly connected components by Tarjan, "Depth-first search and linear graph algorithms" (1972), without recursion;
 * then breadth first search within them. Nodes are numbers from 0 on. O(nodes + edges); a shortest cycle takes as much
 * from each of up to 64 nodes. Read next: `strongly-connected.ts`.
 */
export { Edges } from './cycle.js'
export { ComponentSearch, NO_MORE, PASSED, StronglyConnected } from './strongly-connected.js'
