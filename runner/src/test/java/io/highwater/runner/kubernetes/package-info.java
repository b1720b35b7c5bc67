/// Tests of the manifests in `infrastructure/kubernetes`.
@NullMarked
package io.highwater.runner.kubernetes;

import org.jspecify.annotations.NullMarked;
