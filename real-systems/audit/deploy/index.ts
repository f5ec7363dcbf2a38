/** Reads deployment files: Compose, Kubernetes, Terraform and others. */
export { UNCLASSIFIED_TITLE } from './main-process.js'
