<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.skew</groupId>
  <artifactId>skew-parent</artifactId>
  <version>1.3.0</version>
  <packaging>pom</packaging>
  <name>Skew</name>
  <description>A deterministic simulation of a distributed system.</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>visualizer</module>
    <module>simulator/parent</module>
    <module>simulator/kernel</module>
    <module>simulator/world</module>
    <module>simulator/observe</module>
    <module>simulator/engine</module>
    <module>simulator/ports</module>
    <module>simulator/shell</module>
    <module>simulator/systems/host</module>
    <module>simulator/systems/etcd</module>
    <module>simulator/systems/store</module>
    <module>simulator/systems/mysql</module>
    <module>simulator/systems/postgres</module>
    <module>simulator/systems/service</module>
    <module>simulator/systems/kubernetes</module>
    <module>simulator/systems/pekko</module>
    <module>simulator/systems</module>
    <module>simulator/jobs/runs</module>
    <module>simulator/jobs/monitoring</module>
    <module>simulator/jobs/judge</module>
    <module>simulator/jobs/audit</module>
    <module>simulator/jobs/project</module>
    <module>simulator/jobs/training</module>
    <module>simulator/jobs/history</module>
    <module>simulator/jobs/map</module>
    <module>simulator/jobs/alerts</module>
    <module>simulator/jobs/setup</module>
    <module>simulator/jobs/incidents</module>
    <module>simulator/cluster-testkit</module>
    <module>simulator/hosting</module>
    <module>simulator/http</module>
    <module>simulator/mcp</module>
    <module>simulator/cli</module>
    <module>simulator</module>
    <module>lint.pom.xml</module>
    <module>simulator/testkit</module>
    <module>scenarios</module>
    <module>benchmarks</module>
    <module>docs/extending</module>
  </modules>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2027-01-08T00:00:00Z</project.build.outputTimestamp>

    <pekko.version>1.7.0</pekko.version>
    <scala.binary.version>2.13</scala.binary.version>
    <scala.version>2.13.18</scala.version>
    <asm.version>9.11.1</asm.version>
    <jspecify.version>1.0.1</jspecify.version>
    <picocli.version>4.7.7</picocli.version>
    <jsonschema-generator.version>4.38.0</jsonschema-generator.version>
    <re2j.version>1.9</re2j.version>
    <kubernetes-proto.version>27.0.1</kubernetes-proto.version>
    <snakeyaml-engine.version>3.2</snakeyaml-engine.version>
    <jackson.version>2.23.1</jackson.version>
    <jackson-jq.version>1.6.2</jackson-jq.version>
    <jline.version>4.7.0</jline.version>
    <json-schema-validator.version>2.0.8</json-schema-validator.version>
    <mcp.version>2.2.0</mcp.version>
    <commons-statistics.version>1.2</commons-statistics.version>
    <reactor.version>3.9.0</reactor.version>
    <hikari.version>7.1.0</hikari.version>
    <duckdb.version>2.0.0.1</duckdb.version>
    <pekko-http.version>1.4.2</pekko-http.version>
    <pekko-persistence-jdbc.version>1.1.1</pekko-persistence-jdbc.version>
    <commonmark.version>0.33.0</commonmark.version>
    <jsoup.version>1.24.1</jsoup.version>
    <ipaddress.version>5.6.2</ipaddress.version>
    <jmustache.version>1.16</jmustache.version>
    <commons-csv.version>1.14.1</commons-csv.version>
    <swagger-ui.version>5.36.0</swagger-ui.version>
    <config.version>1.4.10</config.version>
    <sqlite.version>3.55.0.0</sqlite.version>
    <postgresql.version>42.7.15</postgresql.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>

    <junit.version>5.14.5</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <archunit.version>1.5.1</archunit.version>
    <scalatest.version>3.2.20</scalatest.version>
    <scalatestplus.version>3.2.19.0</scalatestplus.version>
    <surefire.version>3.5.4</surefire.version>
    <jmh.version>1.37</jmh.version>

    <!-- Later versions of Error Prone and the formatter do not run on JDK 17. -->
    <error-prone.version>2.42.0</error-prone.version>
    <nullaway.version>0.12.10</nullaway.version>
    <google-java-format.version>1.28.0</google-java-format.version>
    <!--
      Every check costs time on every tree node. These can match only code that uses a library that
      Skew does not: Android, AutoValue, Dagger, Flogger, Guava, Guice, javax.inject, Joda-Time, JUnit 3
      and 4, Mockito, Protobuf, RxJava, SWIG, Truth, or the API of Error Prone.
    -->
    <error-prone.inapplicable>
      -Xep:ASTHelpersSuggestions:OFF -Xep:AndroidInjectionBeforeSuper:OFF -Xep:AssistedInjectAndInjectOnSameConstructor:OFF \
      -Xep:AsyncCallableReturnsNull:OFF -Xep:AsyncFunctionReturnsNull:OFF -Xep:AutoValueBoxedValues:OFF \
      -Xep:AutoValueBuilderDefaultsInConstructor:OFF -Xep:AutoValueConstructorOrderChecker:OFF -Xep:AutoValueFinalMethods:OFF \
      -Xep:AutoValueImmutableFields:OFF -Xep:AutoValueSubclassLeaked:OFF -Xep:BugPatternNaming:OFF -Xep:BundleDeserializationCast:OFF \
      -Xep:CacheLoaderNull:OFF -Xep:ChainedAssertionLosesContext:OFF -Xep:CloseableProvides:OFF -Xep:DaggerProvidesNull:OFF \
      -Xep:DirectInvocationOnMock:OFF -Xep:DoNotMock:OFF -Xep:DoNotMockAutoValue:OFF -Xep:EmptySetMultibindingContributions:OFF \
      -Xep:ExpensiveLenientFormatString:OFF -Xep:ExtendingJUnitAssert:OFF -Xep:FloatingPointAssertionWithinEpsilon:OFF \
      -Xep:FloggerArgumentToString:OFF -Xep:FloggerFormatString:OFF -Xep:FloggerLogString:OFF -Xep:FloggerLogVarargs:OFF \
      -Xep:FloggerPerWithoutRateLimit:OFF -Xep:FloggerSplitLogStatement:OFF -Xep:FloggerStringConcatenation:OFF -Xep:FragmentInjection:OFF \
      -Xep:FragmentNotInstantiable:OFF -Xep:FutureTransformAsync:OFF -Xep:FuturesGetCheckedIllegalExceptionType:OFF \
      -Xep:FuzzyEqualsShouldNotBeUsedInEqualsMethod:OFF -Xep:GuiceAssistedInjectScoping:OFF -Xep:GuiceAssistedParameters:OFF \
      -Xep:GuiceInjectOnFinalField:OFF -Xep:GuiceNestedCombine:OFF -Xep:InjectInvalidTargetingOnScopingAnnotation:OFF \
      -Xep:InjectMoreThanOneScopeAnnotationOnClass:OFF -Xep:InjectOnBugCheckers:OFF -Xep:InjectOnConstructorOfAbstractClass:OFF \
      -Xep:InjectOnMemberAndConstructor:OFF -Xep:InjectScopeAnnotationOnInterfaceOrAbstractClass:OFF -Xep:InjectedConstructorAnnotations:OFF \
      -Xep:IsLoggableTagLength:OFF -Xep:JUnit3FloatingPointComparisonWithoutDelta:OFF -Xep:JUnit3TestNotRun:OFF \
      -Xep:JUnit4ClassAnnotationNonStatic:OFF -Xep:JUnit4ClassUsedInJUnit3:OFF -Xep:JUnit4EmptyMethods:OFF -Xep:JUnit4SetUpNotRun:OFF \
      -Xep:JUnit4TearDownNotRun:OFF -Xep:JUnit4TestNotRun:OFF -Xep:JUnit4TestsNotRunWithinEnclosed:OFF -Xep:JUnitAmbiguousTestClass:OFF \
      -Xep:JUnitParameterMethodNotFound:OFF -Xep:JavaxInjectOnAbstractMethod:OFF -Xep:JavaxInjectOnFinalField:OFF -Xep:JodaConstructors:OFF \
      -Xep:JodaDateTimeConstants:OFF -Xep:JodaDurationWithMillis:OFF -Xep:JodaInstantWithMillis:OFF -Xep:JodaNewPeriod:OFF \
      -Xep:JodaPlusMinusLong:OFF -Xep:JodaTimeConverterManager:OFF -Xep:JodaToSelf:OFF -Xep:JodaWithDurationAddedLong:OFF \
      -Xep:LenientFormatStringValidation:OFF -Xep:LiteByteStringUtf8:OFF -Xep:LiteEnumValueOf:OFF -Xep:LiteProtoToString:OFF \
      -Xep:MemoizeConstantVisitorStateLookups:OFF -Xep:MisformattedTestData:OFF -Xep:MislabeledAndroidString:OFF \
      -Xep:MisplacedScopeAnnotations:OFF -Xep:MissingRefasterAnnotation:OFF -Xep:MissingTestCall:OFF -Xep:MixedDescriptors:OFF \
      -Xep:MockIllegalThrows:OFF -Xep:MockNotUsedInProduction:OFF -Xep:MockitoUsage:OFF -Xep:MoreThanOneInjectableConstructor:OFF \
      -Xep:MultimapKeys:OFF -Xep:OverlappingQualifierAndScopeAnnotation:OFF -Xep:OverridesGuiceInjectableMethod:OFF \
      -Xep:OverridesJavaxInjectableMethod:OFF -Xep:ParametersButNotParameterized:OFF -Xep:ParcelableCreator:OFF \
      -Xep:PreconditionsCheckNotNullRepeated:OFF -Xep:PreconditionsInvalidPlaceholder:OFF -Xep:PreferInstanceofOverGetKind:OFF \
      -Xep:PrivateSecurityContractProtoAccess:OFF -Xep:ProtoBuilderReturnValueIgnored:OFF -Xep:ProtoDurationGetSecondsGetNano:OFF \
      -Xep:ProtoStringFieldReferenceEquality:OFF -Xep:ProtoTimestampGetSecondsGetNano:OFF -Xep:ProtoTruthMixedDescriptors:OFF \
      -Xep:ProtocolBufferOrdinal:OFF -Xep:ProvidesMethodOutsideOfModule:OFF -Xep:QualifierOrScopeOnInjectMethod:OFF \
      -Xep:RectIntersectReturnValueIgnored:OFF -Xep:RobolectricShadowDirectlyOn:OFF -Xep:RuleNotRun:OFF -Xep:RxReturnValueIgnored:OFF \
      -Xep:SetUnrecognized:OFF -Xep:ShouldHaveEvenArgs:OFF -Xep:StaticMockMember:OFF -Xep:SwigMemoryLeak:OFF \
      -Xep:TestParametersNotInitialized:OFF -Xep:TheoryButNoTheories:OFF -Xep:ThrowIfUncheckedKnownChecked:OFF \
      -Xep:ThrowIfUncheckedKnownUnchecked:OFF -Xep:TreeToString:OFF -Xep:TruthAssertExpected:OFF -Xep:TruthConstantAsserts:OFF \
      -Xep:TruthGetOrDefault:OFF -Xep:TruthIncompatibleType:OFF -Xep:UnnecessaryAssignment:OFF -Xep:UnnecessaryCopy:OFF \
      -Xep:UnnecessaryMethodInvocationMatcher:OFF -Xep:UnnecessaryQualifier:OFF -Xep:UseBinds:OFF -Xep:WakelockReleasedDangerously:OFF \
      -Xep:WithSignatureDiscouraged:OFF -Xep:WrongOneof:OFF
    </error-prone.inapplicable>
    <argLine/>
    <!-- As in the launcher. Otherwise optimizing takes two fifths of a test process's time. -->
    <!-- Compiled code is kept, because later tests need what has become cold. -->
    <jit.argLine>-XX:ReservedCodeCacheSize=512m -XX:-UseCodeCacheFlushing -XX:FreqInlineSize=80 -XX:Tier4InvocationThreshold=50000 -XX:Tier4MinInvocationThreshold=6000 -XX:Tier4CompileThreshold=150000 -XX:Tier4BackEdgeThreshold=400000</jit.argLine>
    <!-- Most garbage dies young. The option for huge pages exists only on Linux. -->
    <heap.argLine>-Xms2g -Xmx3g -Xmn1g -XX:MetaspaceSize=256m -XX:+UseParallelGC -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages</heap.argLine>
    <!-- Module tests end before the optimizing compiler pays for itself. -->
    <module.argLine>-XX:TieredStopAtLevel=1 -Xmn256m</module.argLine>
    <skipTests>${maven.test.skip}</skipTests>
    <skipModuleTests>${skipTests}</skipModuleTests>
    <skipITs>${skipTests}</skipITs>
    <!-- lint.pom.xml lints the modules together. -->
    <lint.phase>none</lint.phase>
    <skipLint>false</skipLint>
    <skipTestCompilation>${maven.test.skip}</skipTestCompilation>
    <spotless.check.skip>${skipLint}</spotless.check.skip>
    <skew.soak>false</skew.soak>
    <!-- Tests share the cores with lint and a browser, so an actor system can wait longer than Pekko's 5 seconds. -->
    <logger.startupTimeout>1m</logger.startupTimeout>
    <excludedGroups>soak</excludedGroups>
    <jdk25.argLine>${jit.argLine} ${heap.argLine} --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED</jdk25.argLine>
    <maven.test.skip>false</maven.test.skip>
    <maven.build.timestamp.format>yyyy-MM-dd'T'HH:mm:ss'Z'</maven.build.timestamp.format>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.skew</groupId>
        <artifactId>skew-simulator</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.skew</groupId>
        <artifactId>skew-scenarios</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-bom_${scala.binary.version}</artifactId>
        <version>${pekko.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.scala-lang</groupId>
        <artifactId>scala-library</artifactId>
        <version>${scala.version}</version>
      </dependency>
      <dependency>
        <!-- Without a version here, the archive and the class path resolve different ones. -->
        <groupId>org.scala-lang</groupId>
        <artifactId>scala-reflect</artifactId>
        <version>${scala.version}</version>
      </dependency>
      <dependency>
        <groupId>org.ow2.asm</groupId>
        <artifactId>asm-bom</artifactId>
        <version>${asm.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.errorprone</groupId>
        <artifactId>error_prone_annotations</artifactId>
        <version>${error-prone.version}</version>
      </dependency>
      <dependency>
        <groupId>com.github.victools</groupId>
        <artifactId>jsonschema-generator</artifactId>
        <version>${jsonschema-generator.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-http_${scala.binary.version}</artifactId>
        <version>${pekko-http.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-http-jackson_${scala.binary.version}</artifactId>
        <version>${pekko-http.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-persistence-jdbc_${scala.binary.version}</artifactId>
        <version>${pekko-persistence-jdbc.version}</version>
      </dependency>
      <dependency>
        <groupId>org.commonmark</groupId>
        <artifactId>commonmark</artifactId>
        <version>${commonmark.version}</version>
      </dependency>
      <dependency>
        <groupId>org.commonmark</groupId>
        <artifactId>commonmark-ext-gfm-tables</artifactId>
        <version>${commonmark.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jsoup</groupId>
        <artifactId>jsoup</artifactId>
        <version>${jsoup.version}</version>
      </dependency>
      <dependency>
        <groupId>com.github.seancfoley</groupId>
        <artifactId>ipaddress</artifactId>
        <version>${ipaddress.version}</version>
      </dependency>
      <dependency>
        <groupId>com.samskivert</groupId>
        <artifactId>jmustache</artifactId>
        <version>${jmustache.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-csv</artifactId>
        <version>${commons-csv.version}</version>
      </dependency>
      <dependency>
        <groupId>org.webjars</groupId>
        <artifactId>swagger-ui</artifactId>
        <version>${swagger-ui.version}</version>
      </dependency>
      <dependency>
        <groupId>org.xerial</groupId>
        <artifactId>sqlite-jdbc</artifactId>
        <version>${sqlite.version}</version>
      </dependency>
      <dependency>
        <groupId>org.postgresql</groupId>
        <artifactId>postgresql</artifactId>
        <version>${postgresql.version}</version>
      </dependency>
      <dependency>
        <!-- Two of Pekko's libraries ask for older ones. -->
        <groupId>com.typesafe</groupId>
        <artifactId>config</artifactId>
        <version>${config.version}</version>
      </dependency>
      <dependency>
        <groupId>net.thisptr</groupId>
        <artifactId>jackson-jq</artifactId>
        <version>${jackson-jq.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jline</groupId>
        <artifactId>jline-reader</artifactId>
        <version>${jline.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jline</groupId>
        <artifactId>jline-terminal-jni</artifactId>
        <version>${jline.version}</version>
      </dependency>
      <dependency>
        <!-- The MCP SDK asks for a release candidate. -->
        <groupId>io.projectreactor</groupId>
        <artifactId>reactor-core</artifactId>
        <version>${reactor.version}</version>
      </dependency>
      <dependency>
        <!-- Slick asks for a version that is no longer maintained. -->
        <groupId>com.zaxxer</groupId>
        <artifactId>HikariCP</artifactId>
        <version>${hikari.version}</version>
      </dependency>
      <dependency>
        <groupId>io.kubernetes</groupId>
        <artifactId>client-java-proto</artifactId>
        <version>${kubernetes-proto.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.re2j</groupId>
        <artifactId>re2j</artifactId>
        <version>${re2j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.snakeyaml</groupId>
        <artifactId>snakeyaml-engine</artifactId>
        <version>${snakeyaml-engine.version}</version>
      </dependency>
      <dependency>
        <groupId>io.modelcontextprotocol.sdk</groupId>
        <artifactId>mcp-core</artifactId>
        <version>${mcp.version}</version>
      </dependency>
      <dependency>
        <groupId>io.modelcontextprotocol.sdk</groupId>
        <artifactId>mcp-json-jackson2</artifactId>
        <version>${mcp.version}</version>
      </dependency>
      <dependency>
        <groupId>com.networknt</groupId>
        <artifactId>json-schema-validator</artifactId>
        <version>${json-schema-validator.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-statistics-distribution</artifactId>
        <version>${commons-statistics.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-statistics-inference</artifactId>
        <version>${commons-statistics.version}</version>
      </dependency>
      <dependency>
        <groupId>org.duckdb</groupId>
        <artifactId>duckdb_jdbc</artifactId>
        <version>${duckdb.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-core</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit5</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.scalatest</groupId>
        <artifactId>scalatest_${scala.binary.version}</artifactId>
        <version>${scalatest.version}</version>
      </dependency>
      <dependency>
        <groupId>org.scalatestplus</groupId>
        <artifactId>scalacheck-1-18_${scala.binary.version}</artifactId>
        <version>${scalatestplus.version}</version>
      </dependency>
      <dependency>
        <groupId>co.helmethair</groupId>
        <artifactId>scalatest-junit-runner</artifactId>
        <version>0.2.0</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.22.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <parameters>true</parameters>
            <skip>${skipTestCompilation}</skip>
            <proc>none</proc>
            <compilerArgs>
              <!-- Linking each concatenation at run time would slow down every start. -->
              <arg>-XDstringConcat=inline</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-assembly-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <includes>
              <include>**/*Test.class</include>
              <include>**/*Spec.class</include>
            </includes>
            <skipTests>${skipModuleTests}</skipTests>
            <argLine>@{argLine} ${jit.argLine} ${heap.argLine} ${module.argLine}</argLine>
            <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
            <runOrder>alphabetical</runOrder>
            <systemPropertyVariables>
              <skew.soak>${skew.soak}</skew.soak>
              <skew.scenarios>${maven.multiModuleProjectDirectory}/scenarios</skew.scenarios>
              <pekko.logger-startup-timeout>${logger.startupTimeout}</pekko.logger-startup-timeout>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <classesDirectory>${project.build.outputDirectory}</classesDirectory>
            <argLine>@{argLine} ${jit.argLine} ${heap.argLine}</argLine>
            <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
            <runOrder>alphabetical</runOrder>
            <systemPropertyVariables>
              <skew.soak>${skew.soak}</skew.soak>
              <skew.scenarios>${maven.multiModuleProjectDirectory}/scenarios</skew.scenarios>
              <pekko.logger-startup-timeout>${logger.startupTimeout}</pekko.logger-startup-timeout>
            </systemPropertyVariables>
          </configuration>
          <executions>
            <execution>
              <id>integration-tests</id>
              <goals>
                <goal>integration-test</goal>
                <goal>verify</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>net.alchim31.maven</groupId>
          <artifactId>scala-maven-plugin</artifactId>
          <version>4.9.6</version>
          <configuration>
            <skip>${skipTestCompilation}</skip>
            <scalaVersion>${scala.version}</scalaVersion>
            <includes>
              <include>**/*.scala</include>
            </includes>
            <args>
              <arg>-release:17</arg>
              <arg>-deprecation</arg>
              <arg>-Xlint</arg>
              <arg>-Werror</arg>
            </args>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.6.2</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <!-- Lint takes much longer than compiling, so it is a pass of its own, which writes no classes. -->
            <id>lint</id>
            <phase>${lint.phase}</phase>
            <goals>
              <goal>testCompile</goal>
            </goals>
            <configuration>
              <skip>${skipLint}</skip>
              <compileSourceRoots>
                <root>${project.basedir}/src/main/java</root>
                <root>${project.basedir}/src/test/java</root>
              </compileSourceRoots>
              <outputDirectory>${project.build.directory}/lint</outputDirectory>
              <createMissingPackageInfoClass>false</createMissingPackageInfoClass>
              <!-- Unlike Maven's own JVM, this one has the optimizing compiler. -->
              <fork>true</fork>
              <executable>${java.home}/bin/javac</executable>
              <meminitial>2048m</meminitial>
              <maxmem>3072m</maxmem>
              <compilerArgs combine.self="override">
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
                <arg>-J-XX:+UseParallelGC</arg>
                <arg>-J-XX:+IgnoreUnrecognizedVMOptions</arg>
                <arg>-J-XX:+UseTransparentHugePages</arg>
                <arg>-J-XX:FreqInlineSize=80</arg>
                <arg>-J-XX:Tier4InvocationThreshold=15000</arg>
                <arg>-J-XX:Tier4CompileThreshold=40000</arg>
                <arg>-Xlint:all,-processing,-path</arg>
                <arg>-Werror</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>--should-stop=ifNoError=FLOW</arg>
                <arg>-Xplugin:ErrorProne -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true ${error-prone.inapplicable}</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${error-prone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <!-- Version 3.8 needs Maven 3.9. -->
        <version>3.6.2</version>
        <executions>
          <execution>
            <id>versions</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[17,)</version>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>[3.8,)</version>
                </requireMavenVersion>
                <dependencyConvergence/>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <java>
            <googleJavaFormat>
              <version>${google-java-format.version}</version>
            </googleJavaFormat>
          </java>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Adds the tests tagged "soak" and raises the numbers of seeds, kills and variants. -->
      <id>soak</id>
      <properties>
        <skew.soak>true</skew.soak>
        <excludedGroups/>
        <module.argLine/>
      </properties>
    </profile>
    <profile>
      <!-- With -Psoak, runs only the classes of one part. -->
      <id>soak-part</id>
      <activation>
        <property>
          <name>part</name>
        </property>
      </activation>
      <properties>
        <skipModuleTests>true</skipModuleTests>
        <skipLint>true</skipLint>
        <jacoco.skip>true</jacoco.skip>
        <failsafe.includesFile>${maven.multiModuleProjectDirectory}/.ci/soak/${part}.txt</failsafe.includesFile>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>known-part</id>
                <inherited>false</inherited>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireProperty>
                      <property>skew.soak</property>
                      <regex>true</regex>
                      <regexMessage>-Dpart selects a part of the soak profile. Add -Psoak.</regexMessage>
                    </requireProperty>
                    <requireFilesExist>
                      <files>
                        <file>${failsafe.includesFile}</file>
                      </files>
                      <message>There is no soak part "${part}". Use the name of a file in .ci/soak, without .txt.</message>
                    </requireFilesExist>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>selected-integration-tests</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <skipModuleTests>true</skipModuleTests>
        <skipLint>true</skipLint>
      </properties>
    </profile>
    <profile>
      <!-- The rest of "verify" directly after "test", whose classes it uses. -->
      <id>after-test</id>
      <properties>
        <maven.main.skip>true</maven.main.skip>
        <skipTestCompilation>true</skipTestCompilation>
        <skipModuleTests>true</skipModuleTests>
        <enforcer.skip>true</enforcer.skip>
      </properties>
    </profile>
    <profile>
      <!-- Lints each module that is built, for use with -pl. -->
      <id>lint-each</id>
      <properties>
        <lint.phase>process-test-classes</lint.phase>
      </properties>
    </profile>
    <profile>
      <!-- Checks the format of the modules that .ci/affected has marked, and lints them. -->
      <id>affected</id>
      <activation>
        <property>
          <name>affected</name>
        </property>
        <file>
          <exists>target/affected</exists>
        </file>
      </activation>
      <properties>
        <lint.phase>verify</lint.phase>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>affected</id>
                <phase>validate</phase>
                <goals>
                  <goal>check</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Lint reads the tests too, so it needs their dependencies. -->
      <id>without-test-classes</id>
      <activation>
        <property>
          <name>maven.test.skip</name>
          <value>true</value>
        </property>
      </activation>
      <properties>
        <skipLint>true</skipLint>
      </properties>
    </profile>
    <profile>
      <!-- For those who only want to run it, on whatever JDK they have: a later one warns of more. -->
      <id>without-lint</id>
      <activation>
        <property>
          <name>skew.lint</name>
          <value>none</value>
        </property>
      </activation>
      <properties>
        <skipLint>true</skipLint>
        <enforcer.skip>true</enforcer.skip>
      </properties>
    </profile>
    <profile>
      <!-- The formatter that runs on 17 refuses to run on later JDKs. -->
      <id>no-format-check</id>
      <activation>
        <jdk>[18,)</jdk>
      </activation>
      <properties>
        <spotless.check.skip>true</spotless.check.skip>
      </properties>
    </profile>
  </profiles>
</project>
